# The programs of operator/patroni, as built, against real servers on loopback.
foreach(test Backup.ToAMoment Backup.OnAVolume Backup.Retention Backup.InABucket Pooler Objects Certificates Logins Reload Import
             Shards.Moves Shards.Crashes Shards.Refusals Shards.Faults)
  string(REGEX MATCH "^[A-Za-z]+" file ${test})
  string(TOLOWER ${file} file)
  string(REGEX REPLACE ".*\\." "" class ${test})
  add_test(NAME component.Bundle.${test}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR}/images ${file}_test.py ${class})
  set_tests_properties(component.Bundle.${test} PROPERTIES LABELS component TIMEOUT 1200)
endforeach()
