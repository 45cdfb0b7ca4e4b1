# Rules about the tree itself: each check runs on the tree, and on planted defects that it has to find.
set(table ${CMAKE_CURRENT_BINARY_DIR}/layers)
set(lines "")
foreach(layer base kube runtime api plan reconcile chaos cli shop)
  if(TARGET sa_${layer})
    string(APPEND lines "${layer} $<TARGET_PROPERTY:sa_${layer},INTERFACE_INCLUDE_DIRECTORIES>\n")
  endif()
endforeach()
file(GENERATE OUTPUT ${table} CONTENT "${lines}")

# The timeouts are long because the stage runs on the CPU time that the e2e tests leave.
function(lint name)
  set(here ${CMAKE_CURRENT_SOURCE_DIR})
  add_test(NAME lint.${name} COMMAND ${here}/${name} ${PROJECT_SOURCE_DIR} ${ARGN})
  if(ARGN)
    add_test(NAME lint.planted.${name} COMMAND ${here}/planted ${name} ${PROJECT_SOURCE_DIR} ${ARGN})
  else()
    add_test(NAME lint.planted.${name} COMMAND ${here}/planted ${name})
  endif()
  set_tests_properties(lint.${name} lint.planted.${name} PROPERTIES
                       LABELS lint SKIP_RETURN_CODE 77 TIMEOUT 3600 ENVIRONMENT "CXX=${CMAKE_CXX_COMPILER}")
endfunction()

lint(layers ${table})
lint(headers ${table})
set_tests_properties(lint.headers PROPERTIES COST 50 PROCESSORS 2)
sa_label(long lint.headers)
lint(includes)
lint(object-reads)
lint(typed-status)
lint(format)
lint(scripts)
lint(lua)
lint(hosts)
lint(programs)
lint(links)
lint(features.py ${PROJECT_BINARY_DIR})
lint(departures.py ${PROJECT_BINARY_DIR})
lint(reasons)
lint(experiments)
lint(python-new)
lint(workflows)
sa_label(may-skip lint.workflows lint.planted.workflows)  # without micromamba
lint(tidy-new)
# No unit test, because the stage unit has to pass before a version is recorded.
add_test(NAME lint.tested-versions COMMAND python3 -B tests/servers/record.py check WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(lint.tested-versions PROPERTIES LABELS lint TIMEOUT 3600)
add_test(NAME lint.analyzer COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tidy-new ${PROJECT_SOURCE_DIR} --analyze-all)
# A batch hides that a source lacks an include, or uses a local name of another source.
add_test(NAME lint.unbatched WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
         COMMAND sh -c "cmake --preset unbatched && cmake --build --preset unbatched -j `tests/setup/compile-jobs` --target programs")
set_tests_properties(lint.tidy-new lint.analyzer lint.unbatched PROPERTIES
                     LABELS lint SKIP_RETURN_CODE 77 TIMEOUT 14400 COST 40 PROCESSORS 2 RESOURCE_LOCK unbatched)
sa_label(long lint.analyzer lint.unbatched)

add_test(NAME charts.check COMMAND ${PROJECT_SOURCE_DIR}/tests/charts/check)
set_tests_properties(charts.check PROPERTIES LABELS "component;lint" SKIP_RETURN_CODE 77 TIMEOUT 3600)

if(SCALABLEAPP_BATCHES)
  add_test(NAME lint.batches WORKING_DIRECTORY ${PROJECT_BINARY_DIR}
           COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/batches.py ${PROJECT_SOURCE_DIR} operator chaos examples)
  add_test(NAME lint.planted.batches COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/planted batches.py)
  set_tests_properties(lint.batches lint.planted.batches PROPERTIES LABELS "unit;lint" TIMEOUT 120)
endif()

# The test runner can fail, and builds what the chosen tests need.
add_test(NAME lint.planted.run COMMAND ${PROJECT_SOURCE_DIR}/tests/lib/check)
add_test(NAME lint.planted.build COMMAND ${PROJECT_SOURCE_DIR}/tests/lib/check-build)
set_tests_properties(lint.planted.run lint.planted.build PROPERTIES LABELS "unit;lint" TIMEOUT 120)

# The script that installs packages starts nothing, removes nothing and leaves nothing.
add_test(NAME lint.planted.install COMMAND ${PROJECT_SOURCE_DIR}/tests/setup/check)
set_tests_properties(lint.planted.install PROPERTIES LABELS "unit;lint" TIMEOUT 120 SKIP_RETURN_CODE 77)

add_test(NAME lint.planted.system-files COMMAND ${PROJECT_SOURCE_DIR}/tests/setup/system-files-check)
add_test(NAME lint.build-helpers COMMAND ${PROJECT_SOURCE_DIR}/tests/setup/build-helpers-check)
add_test(NAME lint.workflow-scripts COMMAND ${PROJECT_SOURCE_DIR}/.ci/check)
set_tests_properties(lint.planted.system-files lint.build-helpers lint.workflow-scripts PROPERTIES LABELS "unit;lint" TIMEOUT 120)

add_test(NAME lint.areas COMMAND python3 -B ${PROJECT_SOURCE_DIR}/tests/lib/selection_test.py)
set_tests_properties(lint.areas PROPERTIES LABELS "unit;lint" TIMEOUT 120)
