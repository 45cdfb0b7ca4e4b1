sa_test(database_test SOURCES backup_test.cpp causes_test.cpp database_test.cpp members.cpp pods_test.cpp pooler_test.cpp safety_test.cpp
                              file_backup_test.cpp import_test.cpp placement_test.cpp regions_test.cpp settings_test.cpp sharding_test.cpp switchover_test.cpp upgrade_test.cpp
                              contract_test.cpp guard_test.cpp overlap_test.cpp lost_status.cpp lost_status_test.cpp platforms_test.cpp refused_parts_test.cpp retention_test.cpp warnings_test.cpp LINK sa_plan)
target_compile_definitions(database_test PRIVATE CONTRACT="${PROJECT_SOURCE_DIR}/tests/contract")
add_test(NAME unit.DatabaseMembers.OneOfThemMakesTheFirstData
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/first_member_test.py ${PROJECT_SOURCE_DIR}/tests/bundle)
set_tests_properties(unit.DatabaseMembers.OneOfThemMakesTheFirstData PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME unit.DatabaseMembers.ThePrimaryHandsOverBeforeItStops COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/leave_test.py)
add_test(NAME unit.DatabaseMembers.KeepTheirTimeZoneForAnUnknownOne COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/time_zone_test.py)
add_test(NAME unit.DatabaseMembers.StartOnWhatACrashLeft COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/data_directory_test.py)
add_test(NAME unit.DatabaseMembers.HandOverOnlyToACompleteStandby COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/handover_test.py)
add_test(NAME unit.DatabaseMembers.SaveTheirWalPastAFork COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/diverged_wal_test.py)
add_test(NAME unit.DatabaseMembers.CheckTheirLoginAndTheirProgress COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/agent_test.py)
add_test(NAME unit.DatabaseMembers.KnowTheWalOfABackup COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/backup_catalog_test.py)
add_test(NAME unit.DatabaseMembers.AgreeOnThePrimaryRegion COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/regions_test.py)
add_test(NAME unit.DatabaseMembers.SwitchVersionsWhereverTheJobIsKilled
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/upgrade_switch_test.py)
set_tests_properties(unit.DatabaseMembers.ThePrimaryHandsOverBeforeItStops unit.DatabaseMembers.KeepTheirTimeZoneForAnUnknownOne
                     unit.DatabaseMembers.StartOnWhatACrashLeft unit.DatabaseMembers.HandOverOnlyToACompleteStandby
                     unit.DatabaseMembers.SaveTheirWalPastAFork unit.DatabaseMembers.CheckTheirLoginAndTheirProgress
                     unit.DatabaseMembers.SwitchVersionsWhereverTheJobIsKilled unit.DatabaseMembers.AgreeOnThePrimaryRegion
                     unit.DatabaseMembers.KnowTheWalOfABackup
                     PROPERTIES LABELS unit TIMEOUT 60 ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/bundle)
