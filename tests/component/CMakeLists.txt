# Our client and runtime against a real API server; nothing here needs a node.
add_executable(component_tests main.cpp server.cpp client_test.cpp conformance_test.cpp informer_test.cpp
               leader_test.cpp)
target_link_libraries(component_tests PRIVATE sa_runtime sa_test_conformance GTest::gtest)
target_include_directories(component_tests PRIVATE ${PROJECT_SOURCE_DIR}/tests)
sa_batch(component_tests)
sa_discover_tests(component_tests component PROPERTIES LABELS component TIMEOUT 120 ENVIRONMENT ASAN_OPTIONS=fast_unwind_on_malloc=0)

# A second build of everything. It runs alone, because its own tests are sensitive to load.
add_test(NAME component.Debian13.BuildsAndPassesTheUnitStage COMMAND ${PROJECT_SOURCE_DIR}/tests/setup/debian-13)
set_tests_properties(component.Debian13.BuildsAndPassesTheUnitStage PROPERTIES
                     LABELS "component;long" TIMEOUT 7200 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE)
