sa_test(api_test
        SOURCES chaos_test.cpp condition_test.cpp crd_lint.cpp crd_lint_test.cpp default_images_test.cpp
                fields_test.cpp misplaced_test.cpp remembered_test.cpp scalable_app_test.cpp
        LINK sa_api sa_cli)
target_compile_definitions(api_test PRIVATE CASES="${CMAKE_CURRENT_SOURCE_DIR}/cases"
                                            CRDS="${PROJECT_SOURCE_DIR}/crds"
                                            EXAMPLES="${PROJECT_SOURCE_DIR}/examples/stages")
add_test(NAME unit.Definitions.AreCurrent
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/definitions ${PROJECT_SOURCE_DIR} $<TARGET_FILE:scalableapp-crds>)
set_tests_properties(unit.Definitions.AreCurrent PROPERTIES LABELS unit TIMEOUT 60)
