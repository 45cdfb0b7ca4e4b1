# Our client and runtime against a real API server; nothing here needs a node.
add_executable(component_tests main.cpp server.cpp client_test.cpp conformance_test.cpp informer_test.cpp
               leader_test.cpp)
target_link_libraries(component_tests PRIVATE sa_runtime sa_test_conformance GTest::gtest)
target_include_directories(component_tests PRIVATE ${PROJECT_SOURCE_DIR}/tests)
sa_batch(component_tests)
gtest_discover_tests(component_tests TEST_PREFIX component. DISCOVERY_MODE PRE_TEST
                     PROPERTIES LABELS component TIMEOUT 120 ENVIRONMENT ASAN_OPTIONS=fast_unwind_on_malloc=0)
