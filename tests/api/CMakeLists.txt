file(GLOB sources CONFIGURE_DEPENDS *.cpp)
sa_test(api_test SOURCES ${sources} LINK sa_definitions
        LONG Defects/Planted.*)
target_compile_definitions(api_test PRIVATE CASES="${CMAKE_CURRENT_SOURCE_DIR}/cases"
                                            CRDS="${PROJECT_SOURCE_DIR}/crds"
                                            EXAMPLES="${PROJECT_SOURCE_DIR}/examples/stages")
add_test(NAME unit.Definitions.AreCurrent
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/definitions ${PROJECT_SOURCE_DIR} $<TARGET_FILE:scalableapp-crds>)
set_tests_properties(unit.Definitions.AreCurrent PROPERTIES LABELS unit TIMEOUT 60)
