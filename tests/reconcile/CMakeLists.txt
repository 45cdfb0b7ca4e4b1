# Every field there and back, each in a world of its own: minutes under a sanitizer.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
sa_test(reconcile_test SOURCES ${sources}
        LINK sa_reconcile sa_cli sa_test_apiserver spec_fields http_stub PROPERTIES TIMEOUT 600)
target_compile_definitions(reconcile_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds")
