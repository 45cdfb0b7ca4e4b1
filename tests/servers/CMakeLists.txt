add_test(NAME unit.TestedVersions.Record COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/record_test.py)
add_test(NAME unit.TestedVersions.WithoutAMirror COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/with_test.py)
set_tests_properties(unit.TestedVersions.Record unit.TestedVersions.WithoutAMirror PROPERTIES LABELS unit TIMEOUT 120)
# No unit test, because the stage unit has to pass before a version is recorded.
add_test(NAME lint.tested-versions COMMAND python3 -B tests/servers/record.py check WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(lint.tested-versions PROPERTIES LABELS lint TIMEOUT 120)
