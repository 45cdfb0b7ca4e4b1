sa_test(cli_test
        SOURCES adoption_test.cpp as_applied_test.cpp backup_verbs_test.cpp cdn_models.cpp changes_test.cpp checks_test.cpp cluster_test.cpp command_test.cpp
                dead_letters_test.cpp examples_test.cpp export_dns_test.cpp export_rules_test.cpp export_test.cpp manifest_test.cpp output_test.cpp
                purge_command_test.cpp regions_test.cpp remedies_test.cpp remote_verbs_test.cpp
                rollback_command_test.cpp rotation_test.cpp shards_view_test.cpp status_view_test.cpp stub_cluster.cpp
                suite_command_test.cpp suite_derive_test.cpp suite_scorecard_test.cpp
                switchover_command_test.cpp terminal_test.cpp tree_view_test.cpp yaml_test.cpp zone_command_test.cpp
                ../e2e/support/process.cpp
                advice_test.cpp causes_test.cpp load_test.cpp page_test.cpp platform_checks_test.cpp stale_secrets_test.cpp tier_lists_test.cpp
                canary_command_test.cpp release_verbs_test.cpp
        LINK sa_cli http_stub CLI11::CLI11)
target_compile_definitions(cli_test PRIVATE
                           KUBECTL_SCALABLEAPP="$<TARGET_FILE:kubectl-scalableapp>"
                           SCALABLEAPP_OPERATOR="$<TARGET_FILE:scalableapp-operator>"
                           PROJECT="${PROJECT_SOURCE_DIR}"
                           ADOPT="${CMAKE_CURRENT_SOURCE_DIR}/adopt"
                           GOLDEN="${CMAKE_CURRENT_SOURCE_DIR}/golden"
                           EXPORT_FIELDS="${CMAKE_CURRENT_SOURCE_DIR}/export_fields.json")
add_dependencies(cli_test kubectl-scalableapp scalableapp-operator)

# In a network namespace of its own, whose loopback addresses stand for continents.
add_test(NAME unit.ExportDns.LeadsVisitorsToTheNearestRegionThatIsUp
         COMMAND unshare --map-root-user --net python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/geo_dns_test.py
                 $<TARGET_FILE:kubectl-scalableapp> ${PROJECT_SOURCE_DIR}/examples/regions)
set_tests_properties(unit.ExportDns.LeadsVisitorsToTheNearestRegionThatIsUp PROPERTIES LABELS unit TIMEOUT 120)
sa_test(statements_test SOURCES statements_test.cpp ../chaos/support/postgres.cpp ../e2e/support/process.cpp LINK sa_cli)

sa_test(copy_verb_test SOURCES copy_draft_test.cpp copy_command_test.cpp stub_cluster.cpp ../e2e/support/process.cpp LINK sa_cli http_stub)
target_compile_definitions(copy_verb_test PRIVATE KUBECTL_SCALABLEAPP="$<TARGET_FILE:kubectl-scalableapp>")
add_dependencies(copy_verb_test kubectl-scalableapp)
