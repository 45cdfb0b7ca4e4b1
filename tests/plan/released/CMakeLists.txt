sa_test(released_test SOURCES released_test.cpp LINK sa_plan)
target_compile_definitions(released_test PRIVATE RELEASED="${CMAKE_CURRENT_SOURCE_DIR}")
