file(GLOB sources CONFIGURE_DEPENDS *.cpp bucket/*_test.cpp overload/*.cpp queue/*.cpp release/*.cpp scaling/*.cpp workers/*.cpp)
sa_test(plan_test SOURCES ${sources}
        LINK model_cluster sa_cli spec_fields http_stub crowd test_processes OpenSSL::Crypto
        GROUPS "plan/.*/" "plan/[a-l]" COMPONENT *BucketInHaproxy.SignedLinks*:*BucketInHaproxy.SlowUploads*)
target_compile_definitions(plan_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds" EXAMPLES="${PROJECT_SOURCE_DIR}/examples"
                                             GOLDEN="${CMAKE_CURRENT_SOURCE_DIR}/golden" SHOP="$<TARGET_FILE:shop>"
                                             SOURCES="${PROJECT_SOURCE_DIR}/operator" CONTRACT="${PROJECT_SOURCE_DIR}/tests/contract"
                                             STORE_SERVER="${PROJECT_SOURCE_DIR}/tests/bundle/store-server")
add_dependencies(plan_test shop)
add_subdirectory(bucket)
add_subdirectory(cache)
add_subdirectory(database)
add_subdirectory(model)
add_subdirectory(released)

add_test(NAME unit.Outliers.OnASimulatedClock
         COMMAND lua5.3 ${CMAKE_CURRENT_SOURCE_DIR}/haproxy_outliers_test.lua ${PROJECT_SOURCE_DIR}/operator/plan/loadbalancer/haproxy 2)
add_test(NAME unit.Outliers.WithManySeeds
         COMMAND lua5.3 ${CMAKE_CURRENT_SOURCE_DIR}/haproxy_outliers_test.lua ${PROJECT_SOURCE_DIR}/operator/plan/loadbalancer/haproxy 30)
set_tests_properties(unit.Outliers.OnASimulatedClock unit.Outliers.WithManySeeds PROPERTIES LABELS unit TIMEOUT 900)

# People's images have newer proxies than Debian 12.
add_test(NAME unit.Proxies.OfTheNewestVersionsDoTheSame
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/newest-proxies $<TARGET_FILE:plan_test> --gtest_brief=1
                 --gtest_filter=*Haproxy*:*Edge*:*Nginx*:*Patience*:*Balanc*:*Famil*:*Overhead*:*Disk*)
set_tests_properties(unit.Proxies.OfTheNewestVersionsDoTheSame PROPERTIES LABELS unit TIMEOUT 1800 RUN_SERIAL TRUE)

set(proxies python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/overload/proxies_test.py $<TARGET_FILE:kubectl-scalableapp>)
foreach(class Full ShortWait)
  add_test(NAME unit.ProxyOverload.${class} COMMAND ${proxies} ${class})
  set_tests_properties(unit.ProxyOverload.${class} PROPERTIES LABELS unit TIMEOUT 300 SKIP_RETURN_CODE 77)
endforeach()
foreach(class Full FullTable ShortWait Abandoned Surge)
  add_test(NAME unit.Proxies.${class} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/newest-proxies ${proxies} ${class})
  set_tests_properties(unit.Proxies.${class} PROPERTIES LABELS unit TIMEOUT 900 SKIP_RETURN_CODE 77 RUN_SERIAL TRUE)
endforeach()

foreach(test cache.Sharing cache.Lifetimes cache.Passing client.Addresses client.RateLimits client.Connections
             response.SlowResponses response.StaticResponses response.RequestLog)
  string(REGEX MATCH "(.*)[.](.*)" _ ${test})
  add_test(NAME unit.Http.${CMAKE_MATCH_2}
           COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/http/${CMAKE_MATCH_1}_test.py $<TARGET_FILE:kubectl-scalableapp> ${CMAKE_MATCH_2})
  set_tests_properties(unit.Http.${CMAKE_MATCH_2} PROPERTIES LABELS unit TIMEOUT 300)
endforeach()
foreach(file cache client response)
  add_test(NAME unit.Proxies.Http.${file} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/newest-proxies
                                                  python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/http/${file}_test.py $<TARGET_FILE:kubectl-scalableapp>)
  set_tests_properties(unit.Proxies.Http.${file} PROPERTIES LABELS unit TIMEOUT 900 RUN_SERIAL TRUE)
endforeach()
foreach(test whole_site.AnyHeaders whole_site.Steps whole_site.Browsers whole_site.Rushes kept.Kept
             sites.Django sites.Rails sites.SocketIo sites.Next)
  string(REGEX MATCH "(.*)[.](.*)" _ ${test})
  add_test(NAME unit.Http.Edge.${CMAKE_MATCH_2}
           COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/http/${CMAKE_MATCH_1}_test.py $<TARGET_FILE:kubectl-scalableapp> ${CMAKE_MATCH_2})
  set_tests_properties(unit.Http.Edge.${CMAKE_MATCH_2} PROPERTIES LABELS unit TIMEOUT 900 SKIP_REGULAR_EXPRESSION "OK .skipped=")
endforeach()
foreach(file whole_site kept)
  add_test(NAME unit.Proxies.Http.${file} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/newest-proxies
                                                  python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/http/${file}_test.py $<TARGET_FILE:kubectl-scalableapp>)
  set_tests_properties(unit.Proxies.Http.${file} PROPERTIES LABELS unit TIMEOUT 900 RUN_SERIAL TRUE)
endforeach()

add_test(NAME unit.ServerStart.OnAnyCluster COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/server_start_test.py AnyCluster)
add_test(NAME unit.ServerStart.OnAnyVolume COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/server_start_test.py AnyVolume)
set_tests_properties(unit.ServerStart.OnAnyCluster unit.ServerStart.OnAnyVolume
                     PROPERTIES LABELS unit TIMEOUT 120 SKIP_RETURN_CODE 77 ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/bundle)
