# The tests of the local cluster itself: each raises and removes the one cluster of this machine.
foreach(test leaks preflight lifecycle default-timers kill9 nodes network-policies images dns-metrics-hpa scale)
  add_test(NAME cluster.${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/${test})
  set_tests_properties(cluster.${test} PROPERTIES LABELS "cluster;long" TIMEOUT 900 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE
                                                  RESOURCE_LOCK cluster)
endforeach()

# The product on other kinds of cluster.
foreach(test platform-ipv6 platform-restricted)
  add_test(NAME cluster.${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/${test} ${PROJECT_BINARY_DIR})
  set_tests_properties(cluster.${test} PROPERTIES LABELS "cluster;long" TIMEOUT 2400 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE
                                                  RESOURCE_LOCK cluster)
endforeach()

# Its first run compiles a release build.
add_test(NAME cluster.AsAUser COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test/as-a-user ${PROJECT_BINARY_DIR})
set_tests_properties(cluster.AsAUser PROPERTIES LABELS "cluster;long" TIMEOUT 5400 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE
                                                RESOURCE_LOCK cluster)
