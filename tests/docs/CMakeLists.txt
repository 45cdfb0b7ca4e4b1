# Debian's interpreter, because another python3 in the PATH does not see python3-yaml.
set(python /usr/bin/python3 -B)

add_test(NAME unit.Manual.NoBlockIsLeftOut COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/blocks_test.py)
add_test(NAME unit.Manual.ManifestsPassPlan
         COMMAND ${python} ${CMAKE_CURRENT_SOURCE_DIR}/manifests.py plan $<TARGET_FILE:kubectl-scalableapp>)
set_tests_properties(unit.Manual.NoBlockIsLeftOut unit.Manual.ManifestsPassPlan PROPERTIES LABELS unit TIMEOUT 300)

file(STRINGS ${PROJECT_SOURCE_DIR}/charts/scalableapp/Chart.yaml promised REGEX "^kubeVersion:")
string(REGEX MATCH "1\\.[0-9]+" oldest "${promised}")
add_test(NAME component.Install.AcceptsTheManifestsOfTheManual
         COMMAND ${PROJECT_SOURCE_DIR}/tests/cluster/api-server ${oldest} ${python} ${CMAKE_CURRENT_SOURCE_DIR}/manifests.py server)
set_tests_properties(component.Install.AcceptsTheManifestsOfTheManual PROPERTIES LABELS component SKIP_RETURN_CODE 77 TIMEOUT 900)
sa_label(may-skip component.Install.AcceptsTheManifestsOfTheManual)  # without micromamba
