sa_test(canary_test
        SOURCES routing_test.cpp steps_test.cpp verdict_test.cpp ../balancer.cpp ../dns_stub.cpp ../edge.cpp ../objects.cpp
                ../own_port.cpp ../simulation.cpp ../../e2e/support/process.cpp
        LINK sa_plan http_stub crowd)

add_test(NAME unit.Proxies.OfTheNewestVersionsRouteACanary
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../newest-proxies $<TARGET_FILE:canary_test> --gtest_brief=1 --gtest_filter=*Haproxy*)
set_tests_properties(unit.Proxies.OfTheNewestVersionsRouteACanary PROPERTIES LABELS unit TIMEOUT 600 RUN_SERIAL TRUE)
