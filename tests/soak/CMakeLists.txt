# Half an hour each, beside each other and beside the other stages, of which they take no processor time that is wanted.
# The last one loses memory on purpose.
add_executable(kube_soak soak.cpp)
target_link_libraries(kube_soak PRIVATE kube_served)
add_test(NAME soak.cpprestsdk COMMAND nice -n 19 $<TARGET_FILE:kube_soak> cpprestsdk 30)
add_test(NAME soak.beast COMMAND nice -n 19 $<TARGET_FILE:kube_soak> beast 30)
add_test(NAME soak.leak_is_noticed COMMAND nice -n 19 $<TARGET_FILE:kube_soak> beast 1 16384)
set_tests_properties(soak.leak_is_noticed PROPERTIES PASS_REGULAR_EXPRESSION "IT GROWS")
set_tests_properties(soak.cpprestsdk soak.beast soak.leak_is_noticed PROPERTIES LABELS "soak;long" TIMEOUT 2400)
