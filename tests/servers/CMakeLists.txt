add_test(NAME unit.TestedVersions.Record COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/record_test.py)
add_test(NAME unit.TestedVersions.WithoutAMirror COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/with_test.py)
set_tests_properties(unit.TestedVersions.Record unit.TestedVersions.WithoutAMirror PROPERTIES LABELS unit TIMEOUT 120)
