# Every field there and back, each in a world of its own: minutes under a sanitizer.
sa_test(reconcile_test
        SOURCES adoption_test.cpp chaos_runs_test.cpp circuits_test.cpp counts_test.cpp edges_test.cpp fields_test.cpp heartbeats_test.cpp node_leases_test.cpp observe_test.cpp obstacles_test.cpp
                operator_test.cpp outdated_test.cpp reconciler_test.cpp resize_test.cpp standby_test.cpp unchanged_test.cpp
                pod_events_test.cpp pods_test.cpp poller_test.cpp environment_test.cpp world.cpp ingress_test.cpp passwords_test.cpp password_salt_test.cpp tier_isolation_test.cpp
        LINK sa_reconcile sa_cli sa_test_apiserver spec_fields http_stub PROPERTIES TIMEOUT 600)
sa_test(levels_test SOURCES levels_test.cpp LINK sa_reconcile)
target_compile_definitions(reconcile_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds")
