# Adds the labels long and may-skip (tests/README.md) to tests. Both CMake and ctest read this file.

# sa_label(<label> <tests of add_test>). CMake refuses a name that is not a test of the current folder.
function(sa_label label)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS ${label})
endfunction()

# sa_label_discovered(<program> <stage> <label> <patterns>), after sa_discover_tests. Only ctest knows the tests of a GoogleTest
# program, so this function writes the call that ctest makes. tests/lint/features.py reads that call too.
function(sa_label_discovered program stage label)
  if(ARGN)
    set(file ${CMAKE_CURRENT_BINARY_DIR}/${program}_${label}.cmake)
    list(JOIN ARGN " " patterns)
    file(WRITE ${file} "include(\"${CMAKE_CURRENT_FUNCTION_LIST_FILE}\")\nsa_label_matching(${program} ${stage} ${label} ${patterns})\n")
    set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${file})
  endif()
endfunction()

# A pattern that matches no test becomes a failing test of the stage. A fatal error would also stop the other stages, whose runs do not
# rebuild this program.
function(sa_label_matching program stage label)
  foreach(pattern ${ARGN})
    string(REPLACE . [.] expression ${stage}.${pattern})
    string(REPLACE * .* expression ${expression})
    set(tests ${${program}_TESTS})
    list(FILTER tests INCLUDE REGEX "^${expression}$")
    if(tests)
      set_tests_properties(${tests} PROPERTIES LABELS ${label})  # ctest appends labels
    elseif(DEFINED ${program}_TESTS)  # the program is built
      set(test ${stage}.UnknownTest.${label}.${pattern})
      add_test(${test} sh -c "echo '${program} has no test ${pattern}: correct its sa_test call' && false")
      set_tests_properties(${test} PROPERTIES LABELS ${stage})
    endif()
  endforeach()
endfunction()
