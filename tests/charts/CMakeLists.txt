# tests/lint/CMakeLists.txt has charts.check, which runs with the linters.
add_test(NAME charts.packages COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/packages $<TARGET_FILE:scalableapp-probe>)
set_tests_properties(charts.packages PROPERTIES LABELS "unit" TIMEOUT 60)
add_test(NAME charts.join COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/join)
set_tests_properties(charts.join PROPERTIES LABELS "unit" TIMEOUT 60)
add_test(NAME charts.macos COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/macos ${PROJECT_BINARY_DIR}/macos)
add_test(NAME charts.release COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/release)
set_tests_properties(charts.macos charts.release PROPERTIES LABELS "unit;long" TIMEOUT 3600 PROCESSORS 2)
# Debian's PyYAML belongs to Debian's Python.
add_test(NAME component.Alerts.FollowTheStatesOfTheRealOperator
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/states_test.py $<TARGET_FILE:scalableapp-operator> $<TARGET_FILE:test-apiserver>)
set_tests_properties(component.Alerts.FollowTheStatesOfTheRealOperator PROPERTIES LABELS component SKIP_RETURN_CODE 77 TIMEOUT 900)

# The oldest Kubernetes that the chart promises, and every later one that conda-forge has. These tests skip without micromamba.
file(STRINGS ${PROJECT_SOURCE_DIR}/charts/scalableapp/Chart.yaml promised REGEX "^kubeVersion:")
string(REGEX MATCH "1\\.[0-9]+" oldest "${promised}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/charts/scalableapp/Chart.yaml)
function(install_test name version tool)
  add_test(NAME component.Install.${name} COMMAND ${PROJECT_SOURCE_DIR}/tests/cluster/api-server ${version}
                                                  python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/install.py ${tool})
  set_tests_properties(component.Install.${name} PROPERTIES LABELS "component;long;may-skip" SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()
install_test(OnTheOldestKubernetesWithHelm ${oldest} helm)
install_test(OnTheOldestKubernetesWithKubectl ${oldest} kubectl)
foreach(version 1.32 1.33 1.34)
  install_test(OnKubernetes-${version} ${version} helm)
endforeach()
add_test(NAME component.Install.KindScript COMMAND ${PROJECT_SOURCE_DIR}/tests/cluster/api-server ${oldest}
                                                   python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/kind_script.py)
set_tests_properties(component.Install.KindScript PROPERTIES LABELS "component;long;may-skip" SKIP_RETURN_CODE 77 TIMEOUT 900)
