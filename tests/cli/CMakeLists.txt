file(GLOB sources CONFIGURE_DEPENDS *.cpp)
sa_test(cli_test SOURCES ${sources} LINK sa_cli sa_test_http_front http_stub test_processes CLI11::CLI11 GROUPS "cli/[a-o]")
target_compile_definitions(cli_test PRIVATE
                           KUBECTL_SCALABLEAPP="$<TARGET_FILE:kubectl-scalableapp>"
                           SCALABLEAPP_OPERATOR="$<TARGET_FILE:scalableapp-operator>"
                           PROJECT="${PROJECT_SOURCE_DIR}"
                           ADOPT="${CMAKE_CURRENT_SOURCE_DIR}/adopt"
                           GOLDEN="${CMAKE_CURRENT_SOURCE_DIR}/golden"
                           EXPORT_FIELDS="${CMAKE_CURRENT_SOURCE_DIR}/export_fields.json")

# In a network namespace of its own, whose loopback addresses stand for continents.
add_test(NAME unit.ExportDns.LeadsVisitorsToTheNearestRegionThatIsUp
         COMMAND ${PROJECT_SOURCE_DIR}/tests/lib/unshared python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/geo_dns_test.py
                 $<TARGET_FILE:kubectl-scalableapp> ${PROJECT_SOURCE_DIR}/examples/regions)
set_tests_properties(unit.ExportDns.LeadsVisitorsToTheNearestRegionThatIsUp PROPERTIES LABELS unit TIMEOUT 120 SKIP_RETURN_CODE 77)

foreach(group Table Stories)
  string(TOLOWER ${group} word)
  add_test(NAME component.Deploy.${group}
           COMMAND ${PROJECT_SOURCE_DIR}/tests/cluster/api-server 1.34 python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/deploy/deploy_test.py
                   $<TARGET_FILE:kubectl-scalableapp> $<TARGET_FILE:scalableapp-operator> ${word})
  set_tests_properties(component.Deploy.${group} PROPERTIES LABELS component SKIP_RETURN_CODE 77 TIMEOUT 900)
  sa_label(may-skip component.Deploy.${group})  # without micromamba
endforeach()
sa_label(long component.Deploy.Table)
