# Sieve's three patterns (crash, old view, unobserved change) against the operator's own binary, and
# the crash of a leader that has a standby.
add_library(sa_test_sieve STATIC life.cpp operator_process.cpp scenario.cpp)
target_link_libraries(sa_test_sieve PUBLIC sa_test_http_front sa_reconcile)
sa_batch(sa_test_sieve)
target_compile_definitions(sa_test_sieve PRIVATE OPERATOR="$<TARGET_FILE:scalableapp-operator>")

# First of all: for the most part they wait, and others run beside them.
sa_test(sieve_test TOGETHER SOURCES crash_test.cpp stale_test.cpp takeover_test.cpp unobserved_test.cpp LINK sa_test_sieve
        PROPERTIES TIMEOUT 900 COST 100)
sa_label(long unit.sieve_test)
