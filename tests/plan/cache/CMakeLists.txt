sa_test(cache_test SOURCES members.cpp members_test.cpp clients_test.cpp repair_test.cpp tier_test.cpp ../../e2e/support/process.cpp
        LINK sa_plan sa_reconcile)
target_compile_definitions(cache_test PRIVATE CACHE_SCRIPTS="${PROJECT_SOURCE_DIR}/operator/plan/cache")
# For tests/bench/cache.
add_executable(cache_writer EXCLUDE_FROM_ALL writer.cpp)
target_link_libraries(cache_writer PRIVATE Threads::Threads)
