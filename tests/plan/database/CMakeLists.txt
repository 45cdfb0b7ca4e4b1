file(GLOB sources CONFIGURE_DEPENDS *.cpp ../copy/*.cpp)
sa_test(database_test SOURCES ${sources} LINK sa_plan)
target_compile_definitions(database_test PRIVATE CONTRACT="${PROJECT_SOURCE_DIR}/tests/contract")
add_test(NAME unit.DatabaseMembers.OneOfThemMakesTheFirstData
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/first_member_test.py ${PROJECT_SOURCE_DIR}/tests/bundle)
set_tests_properties(unit.DatabaseMembers.OneOfThemMakesTheFirstData PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME unit.DatabaseMembers.ThePrimaryHandsOverBeforeItStops COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/leave_test.py)
add_test(NAME unit.DatabaseMembers.KeepTheirTimeZoneForAnUnknownOne COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/time_zone_test.py)
add_test(NAME unit.DatabaseMembers.ReadTheirLogWithAnyPrefix COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/server_log_test.py)
add_test(NAME unit.DatabaseMembers.StartOnWhatACrashLeft COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/data_directory_test.py)
add_test(NAME unit.DatabaseMembers.HandOverOnlyToACompleteStandby COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/handover_test.py)
add_test(NAME unit.DatabaseMembers.SaveTheirWalPastAFork COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/diverged_wal_test.py)
add_test(NAME unit.DatabaseMembers.CheckTheirLoginAndTheirProgress COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_test.py)
add_test(NAME unit.DatabaseMembers.JudgeTheirPrimary COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/primary_health_test.py)
add_test(NAME unit.DatabaseMembers.LeaveHealthyTrafficAlone COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/healthy_traffic_test.py)
add_test(NAME unit.DatabaseMembers.KnowTheWalOfABackup COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/backup_catalog_test.py)
add_test(NAME unit.DatabaseMembers.AgreeOnThePrimaryRegion COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/regions_test.py)
add_test(NAME unit.DatabaseMembers.NameTheVersionThatTheyRefuse COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/refused_version_test.py)
add_test(NAME unit.DatabaseMembers.ChangeRegionsTogether COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/region_clusters_test.py)
add_test(NAME unit.DatabaseMembers.KeepEveryShardInAForcedFailover COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/region_moves_test.py)
add_test(NAME unit.DatabaseMembers.SwitchVersionsWhereverTheJobIsKilled
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/upgrade_switch_test.py)
set_tests_properties(unit.DatabaseMembers.ThePrimaryHandsOverBeforeItStops unit.DatabaseMembers.KeepTheirTimeZoneForAnUnknownOne
                     unit.DatabaseMembers.StartOnWhatACrashLeft unit.DatabaseMembers.HandOverOnlyToACompleteStandby
                     unit.DatabaseMembers.SaveTheirWalPastAFork unit.DatabaseMembers.CheckTheirLoginAndTheirProgress
                     unit.DatabaseMembers.SwitchVersionsWhereverTheJobIsKilled unit.DatabaseMembers.AgreeOnThePrimaryRegion
                     unit.DatabaseMembers.JudgeTheirPrimary unit.DatabaseMembers.KnowTheWalOfABackup
                     unit.DatabaseMembers.ChangeRegionsTogether unit.DatabaseMembers.KeepEveryShardInAForcedFailover
                     unit.DatabaseMembers.LeaveHealthyTrafficAlone unit.DatabaseMembers.ReadTheirLogWithAnyPrefix
                     unit.DatabaseMembers.NameTheVersionThatTheyRefuse
                     PROPERTIES LABELS unit TIMEOUT 180 ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/bundle)
