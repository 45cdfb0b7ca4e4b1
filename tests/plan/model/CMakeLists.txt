file(GLOB sources CONFIGURE_DEPENDS *.cpp)
sa_test(model_test SOURCES ${sources} LINK sa_cli spec_fields PROPERTIES TIMEOUT 1200)
target_compile_definitions(model_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds")
