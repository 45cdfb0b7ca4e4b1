sa_test(plan_test
        SOURCES balancer.cpp cdn_test.cpp edge.cpp exposure_test.cpp families_test.cpp dns_stub.cpp haproxy_behaviour_test.cpp
                haproxy_dns_test.cpp haproxy_edge_test.cpp haproxy_figures_test.cpp haproxy_loss_test.cpp haproxy_pods_test.cpp haproxy_regions_test.cpp haproxy_retry_test.cpp haproxy_test.cpp http2_test.cpp load_balancer_test.cpp lost_zones_test.cpp monitoring_test.cpp nginx_disk_test.cpp nginx_test.cpp objects.cpp overhead_figures_test.cpp own_port.cpp patience_test.cpp plan_test.cpp proxies_test.cpp resizing.cpp
                shares_test.cpp simulation.cpp stage_test.cpp steps_test.cpp strategic_merge_test.cpp waiting_test.cpp web_resize_test.cpp zones_test.cpp
                ../e2e/support/process.cpp autoscaling_test.cpp error_rate_test.cpp maintenance_test.cpp
        LINK sa_plan sa_cli spec_fields http_stub crowd)
target_compile_definitions(plan_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds")
target_compile_definitions(plan_test PRIVATE EXAMPLES="${PROJECT_SOURCE_DIR}/examples")
target_compile_definitions(plan_test PRIVATE GOLDEN="${CMAKE_CURRENT_SOURCE_DIR}/golden")
target_compile_definitions(plan_test PRIVATE SHOP="$<TARGET_FILE:shop>")
add_dependencies(plan_test shop)
sa_test(processes_test
        SOURCES advice_test.cpp config_test.cpp failures_test.cpp fields_test.cpp health_test.cpp jobs_test.cpp log_excerpt_test.cpp
                migration_test.cpp objects.cpp pod_parts_test.cpp releases_test.cpp root_cause_test.cpp shared_settings_test.cpp
                unreachable_test.cpp release_history_test.cpp
        LINK sa_plan sa_cli spec_fields)
target_compile_definitions(processes_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds" EXAMPLES="${PROJECT_SOURCE_DIR}/examples"
                                                  SOURCES="${PROJECT_SOURCE_DIR}/operator")
sa_test(default_images_test SOURCES default_images_test.cpp LINK sa_plan)
sa_test(kept_template_test SOURCES kept_template_test.cpp member_set_test.cpp merge_test.cpp LINK sa_plan)
add_subdirectory(bucket)
add_subdirectory(cache)
add_subdirectory(copy)
add_subdirectory(database)
add_subdirectory(overload)
add_subdirectory(queue)
add_subdirectory(release)
add_subdirectory(scaling)
add_subdirectory(workers)

# People's images have newer proxies than Debian 12.
add_test(NAME unit.Proxies.OfTheNewestVersionsDoTheSame
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/newest-proxies $<TARGET_FILE:plan_test> --gtest_brief=1
                 --gtest_filter=*Haproxy*:*Edge*:*Nginx*:*Patience*:*Balanc*:*Famil*:*Overhead*:*Disk*)
set_tests_properties(unit.Proxies.OfTheNewestVersionsDoTheSame PROPERTIES LABELS unit TIMEOUT 600 RUN_SERIAL TRUE)
