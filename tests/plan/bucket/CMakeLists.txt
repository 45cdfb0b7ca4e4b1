# The planned pod's command in the files of its image, with real clients.
add_executable(planned-bucket planned.cpp)
target_link_libraries(planned-bucket PRIVATE sa_plan)
foreach(class Access Balancer Browser Volume Interruptions FirstGateway Kills LargeUpload Django JavaScript)
  add_test(NAME component.Gateway.${class}
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR}/images $<TARGET_FILE:planned-bucket> ${class})
  set_tests_properties(component.Gateway.${class} PROPERTIES LABELS component TIMEOUT 1800)
endforeach()
sa_label(long component.Gateway.Access component.Gateway.Balancer component.Gateway.Browser component.Gateway.FirstGateway
              component.Gateway.LargeUpload component.Gateway.Django component.Gateway.JavaScript)
# With the bundle's Python: conda-forge's lacks socket.TCP_NOTSENT_LOWAT.
add_test(NAME unit.BucketRelay.KeepsItsClientsWhenFull COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/relay_test.py)
set_tests_properties(unit.BucketRelay.KeepsItsClientsWhenFull PROPERTIES LABELS unit TIMEOUT 60)
