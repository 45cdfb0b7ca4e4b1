# The programs of operator/patroni, as built, against real servers on loopback.
# These guard data, so a plain tests/run has them, as the stage bundle. The others belong to the stage component.
set(guarding_data Backup.ToAMoment Import.Guards Privileges Shards.Crashes Shards.Moves Twin)

# bundle_test(NAME FILE [CLASSES CLASS...] [ENVIRONMENT NAME=VALUE...])
function(bundle_test name file)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "CLASSES;ENVIRONMENT")
  set(stage component)
  if(name IN_LIST guarding_data)
    set(stage bundle)
  endif()
  add_test(NAME ${stage}.Bundle.${name}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR}/images ${file}_test.py ${arg_CLASSES})
  set_tests_properties(${stage}.Bundle.${name} PROPERTIES LABELS ${stage} TIMEOUT 1800 SKIP_RETURN_CODE 77
                                                          ENVIRONMENT "${arg_ENVIRONMENT}")
endfunction()

foreach(test Backup.ToAMoment Backup.OnAVolume Backup.Retention Backup.Stalled Backup.InABucket Pooler Pooler.Freshness Pooler.Failover Pooler.Jdbc Pooler.Waits
             Collation Objects Certificates Logins Reload Rewind Import Import.Guards Shards.Moves Shards.Crashes Shards.Refusals Shards.Faults)
  string(REGEX MATCH "^[A-Za-z]+" file ${test})
  string(TOLOWER ${file} file)
  string(REGEX REPLACE ".*\\." "" class ${test})
  bundle_test(${test} ${file} CLASSES ${class})
endforeach()
foreach(class InGcs InAzure Identities)
  bundle_test(Backup.${class} clouds CLASSES ${class})
endforeach()
add_executable(planned-objects planned.cpp)
target_link_libraries(planned-objects PRIVATE sa_plan)
foreach(class OnAVolume InS3 InGcs InAzure)
  bundle_test(Backup.Files.${class} files CLASSES ${class} ENVIRONMENT PLANNED=$<TARGET_FILE:planned-objects>)
endforeach()
bundle_test(Backup.ToAMoment.On18 backup CLASSES ToAMoment ENVIRONMENT POSTGRESQL=18)
bundle_test(Collation.Upgrade.On18 collation CLASSES Upgrade ENVIRONMENT POSTGRESQL=18)
bundle_test(Import.On18 import CLASSES Import ENVIRONMENT POSTGRESQL=18)
foreach(class InAMove InASplit EachChange Rules)
  bundle_test(Shards.${class} shard_schemas CLASSES ${class})
endforeach()
bundle_test(Shards.InASplit.On18 shard_schemas CLASSES InASplit ENVIRONMENT POSTGRESQL=18)

foreach(class Hung SessionState Peers FalseAlarms WithoutDns)
  bundle_test(Pooler.${class} pooler_health CLASSES ${class})
endforeach()
bundle_test(Patches patches)
bundle_test(Copy copy CLASSES Stream Locks FromBackups)
bundle_test(Copy.On18 copy CLASSES Stream Locks ENVIRONMENT POSTGRESQL=18)
bundle_test(Lock lock ENVIRONMENT API_SERVER=$<TARGET_FILE:test-apiserver>)
bundle_test(Privileges privileges CLASSES InShards InAnImport OnAMember)
bundle_test(Privileges.On17 privileges CLASSES InShards InAnImport ENVIRONMENT POSTGRESQL=17)

bundle_test(Guard guard CLASSES Locks Statements Texts ENVIRONMENT POSTGRESQL=17)
bundle_test(Guard.Evidence guard_evidence CLASSES Schema Statistics ENVIRONMENT POSTGRESQL=17)
bundle_test(Guard.Members guard CLASSES Members MoreLocks ENVIRONMENT POSTGRESQL=17)
bundle_test(Guard.On15 guard CLASSES Locks Statements)
bundle_test(Guard.On18 guard CLASSES Locks Statements ENVIRONMENT POSTGRESQL=18)
foreach(class Django DjangoAccepted Rails Flyway Node)
  bundle_test(Guard.${class} guard_tools CLASSES ${class} ENVIRONMENT POSTGRESQL=17)
endforeach()

# Debian 12 has PostgreSQL 15.
bundle_test(Twin twin ENVIRONMENT SEEDS=1-2)
bundle_test(Twin.Seeds twin ENVIRONMENT SEEDS=3-22)
bundle_test(Twin.Seeds.On17 twin ENVIRONMENT SEEDS=23-42 POSTGRESQL=17)
bundle_test(Twin.Seeds.On18 twin ENVIRONMENT SEEDS=43-62 POSTGRESQL=18)

# With the machine's Python: it needs neither the bundle nor a server.
add_test(NAME unit.Contract.OfTheBundle COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/contract_test.py)
set_tests_properties(unit.Contract.OfTheBundle PROPERTIES LABELS unit TIMEOUT 60)
