# What several test folders share.
# Linked first into every test: its copies of what JSON and text consist of are those that count.
if(CMAKE_CXX_FLAGS_DEBUG MATCHES "-O0")
  add_library(sa_test_instantiated OBJECT instantiated.cpp)
  target_compile_options(sa_test_instantiated PRIVATE -O2)
  target_link_libraries(sa_test_instantiated PRIVATE sa_base)
endif()

# An HTTP(S) server inside the test.
add_library(http_stub STATIC http_stub.cpp certificates.cpp)
target_include_directories(http_stub PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(http_stub PUBLIC Threads::Threads PRIVATE OpenSSL::SSL)
sa_batch(http_stub)

# Every field of a ScalableApp, read off its schema.
add_library(spec_fields STATIC spec_fields.cpp)
target_include_directories(spec_fields PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(spec_fields PUBLIC sa_base PRIVATE sa_cli)

# Clients of what a test has raised: one request, or thousands of them.
add_library(crowd STATIC crowd.cpp http_ask.cpp)
target_include_directories(crowd PUBLIC ${PROJECT_SOURCE_DIR}/tests)
sa_batch(crowd)

# Child processes, and the PostgreSQL and RabbitMQ servers that tests start on loopback.
add_library(test_processes STATIC ../e2e/support/process.cpp ../chaos/support/postgres.cpp ../chaos/support/rabbit.cpp)
target_include_directories(test_processes PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(test_processes PUBLIC sa_base)
sa_batch(test_processes)
