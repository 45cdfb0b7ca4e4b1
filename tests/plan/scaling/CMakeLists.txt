sa_test(scaling_test SOURCES floor_test.cpp ../objects.cpp ../simulation.cpp LINK sa_plan sa_runtime)
target_compile_definitions(scaling_test PRIVATE CONTRACT="${PROJECT_SOURCE_DIR}/tests/contract")
