file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
# What tests/support/lsan.supp names is found in whole stacks only, which make everything else ten times as slow.
sa_test(kube_test SOURCES ${sources} fake_names.cpp LINK sa_kube http_stub OpenSSL::SSL ZLIB::ZLIB ${CMAKE_DL_LIBS}
        PROPERTIES ENVIRONMENT ASAN_OPTIONS=fast_unwind_on_malloc=0)

# A server in a process of its own, for what measures a transport's use of memory and processor.
add_library(kube_served STATIC served.cpp)
target_include_directories(kube_served PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(kube_served PUBLIC sa_kube http_stub)

# By hand.
add_executable(kube_cost EXCLUDE_FROM_ALL cost_main.cpp)
target_link_libraries(kube_cost PRIVATE kube_served)
