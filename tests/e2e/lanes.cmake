# Read by ctest. The default tests with servers run in two lanes of about the same length (tests/durations). Every other test with
# servers or a chaos probe takes both lanes.
set(lane1 "Backup.ADroppedTable|Copy.IsMasked|Queue.LosesNothing|Sharding.ASplitAndAThird|Uploads.NoneThat")
set(lane2 "Cache.KeepsItsData|Database.KeepsEvery|DatabaseFailover.AStale|Moving.AnExternal|Moving.AnUpgradeFrom15|Regions.OneFollows")
foreach(test ${e2e_servers_TESTS} ${e2e_all_tiers_TESTS} ${e2e_chaos_TESTS})
  if(test MATCHES "^e2e.(${lane1})")
    set_tests_properties(${test} PROPERTIES RESOURCE_LOCK lane1 PROCESSORS 1)
  elseif(test MATCHES "^e2e.(${lane2})")
    set_tests_properties(${test} PROPERTIES RESOURCE_LOCK lane2 PROCESSORS 1)
  else()
    set_tests_properties(${test} PROPERTIES RESOURCE_LOCK "lane1;lane2")
  endif()
endforeach()
