sa_test(copy_test SOURCES copy_test.cpp ../database/members.cpp LINK sa_plan)
