sa_test(queue_test SOURCES alarms_test.cpp brokers.cpp queue_test.cpp topology_test.cpp versions_test.cpp ../objects.cpp LINK sa_plan)
