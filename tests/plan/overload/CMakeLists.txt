# The first run on a machine builds the S3 server.
sa_test(overload_test
        SOURCES bucket_test.cpp fair_test.cpp load_test.cpp s3_server.cpp spec_test.cpp ../balancer.cpp ../dns_stub.cpp ../edge.cpp
                ../objects.cpp ../own_port.cpp ../../e2e/support/process.cpp
        LINK sa_plan sa_cli http_stub crowd OpenSSL::Crypto PROPERTIES TIMEOUT 600)
target_compile_definitions(overload_test PRIVATE STORE_SERVER="${PROJECT_SOURCE_DIR}/tests/bundle/store-server")

add_test(NAME unit.Proxies.OfTheNewestVersionsHandleOverloadAndUploads
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../newest-proxies $<TARGET_FILE:overload_test> --gtest_brief=1 --gtest_filter=*Haproxy*)
set_tests_properties(unit.Proxies.OfTheNewestVersionsHandleOverloadAndUploads PROPERTIES LABELS unit TIMEOUT 600 RUN_SERIAL TRUE)
