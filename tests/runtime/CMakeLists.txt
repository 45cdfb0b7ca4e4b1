sa_test(runtime_test
        SOURCES alarm_test.cpp boot_clock_test.cpp controller_core_test.cpp controller_own_writes_test.cpp controller_test.cpp
                election_test.cpp event_series_test.cpp events_test.cpp example_controller.cpp http_server_test.cpp informer_silence_test.cpp informer_test.cpp
                leader_test.cpp manager_end_test.cpp manager_test.cpp metrics_test.cpp relations_test.cpp server_health_test.cpp
                store_test.cpp watcher_test.cpp work_queue_test.cpp write_gate_test.cpp informer_scope_test.cpp
                event_retries_test.cpp finalizer_test.cpp owner_test.cpp heap_test.cpp object_series_test.cpp object_table_test.cpp
                namespaces_test.cpp
        LINK sa_runtime sa_test_apiserver
        MAY_SKIP BootClock.CountsTheTimeThatTheMachineSlept)  # on a kernel without time namespaces
target_compile_definitions(runtime_test PRIVATE SOURCE_ROOT="${PROJECT_SOURCE_DIR}")
