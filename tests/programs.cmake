# Derives the programs that each test needs from the test's own definition, so that tests/run can build exactly those.
#
# - A test of add_test needs the targets that its command names, as in $<TARGET_FILE:shop>, and its BUILD_DEPENDS. CMake collects
#   them in the target test_prep/NAME.
# - A GoogleTest program has to exist before its tests can be listed. It belongs to the target tests-STAGE.
# - A program or library needs the targets that its compile definitions name.
set(CMAKE_TEST_BUILD_DEPENDS ON)
foreach(stage unit bundle component e2e lint soak cluster)
  add_custom_target(tests-${stage})
endforeach()

#   sa_discover_tests(<program> <stage> [<arguments of gtest_discover_tests>])
function(sa_discover_tests program stage)
  add_dependencies(tests-${stage} ${program})
  gtest_discover_tests(${program} TEST_PREFIX ${stage}. DISCOVERY_MODE PRE_TEST ${ARGN})
endfunction()

# Adds the dependencies of compile definitions in a folder and below it, and refuses tests whose programs test_prep/NAME would lack.
function(sa_derive_programs folder)
  get_directory_property(targets DIRECTORY ${folder} BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(definitions ${target} COMPILE_DEFINITIONS)
    string(REGEX MATCHALL "TARGET_FILE(_DIR)?:[^>]+" programs "${definitions}")
    list(TRANSFORM programs REPLACE "^.*:" "")
    if(programs)
      add_dependencies(${target} ${programs})
    endif()
  endforeach()

  get_directory_property(tests DIRECTORY ${folder} TESTS)
  foreach(test ${tests})
    get_property(environment TEST ${test} DIRECTORY ${folder} PROPERTY ENVIRONMENT)
    if(environment MATCHES "TARGET_FILE")
      message(FATAL_ERROR "${test} names a program in ENVIRONMENT, so nothing builds it: use COMMAND env NAME=$<TARGET_FILE:...>")
    elseif(NOT test MATCHES "^[A-Za-z0-9_.+-]+$")
      message(FATAL_ERROR "'${test}' gets no target that builds its programs: name it with letters, digits and _.+-")
    endif()
  endforeach()

  get_directory_property(below DIRECTORY ${folder} SUBDIRECTORIES)
  foreach(subfolder ${below})
    sa_derive_programs(${subfolder})
  endforeach()
endfunction()
