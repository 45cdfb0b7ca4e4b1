# targets.h says what is fuzzed. Every build replays the corpus; preset fuzz builds the fuzzers (tests/fuzz/run).
set(targets kubeconfig yaml watch_lines quantity object scalable_app time cron probe_series
    chaos_run chaos_history exec_credential status_error gunzip watcher)

add_library(fuzz_targets STATIC targets.cpp)
target_include_directories(fuzz_targets PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(fuzz_targets PUBLIC sa_kube sa_runtime sa_api sa_plan sa_chaos)

add_executable(fuzz_corpus_test corpus_test.cpp)
target_link_libraries(fuzz_corpus_test PRIVATE fuzz_targets)
foreach(target ${targets})
  add_test(NAME unit.fuzz_corpus.${target}
           COMMAND fuzz_corpus_test ${target} ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${target})
  set_tests_properties(unit.fuzz_corpus.${target} PROPERTIES LABELS unit TIMEOUT 120)
endforeach()

if(SCALABLEAPP_FUZZ)
  add_custom_target(fuzzers)
  foreach(target ${targets})
    add_executable(fuzz_${target} driver.cpp)
    target_compile_definitions(fuzz_${target} PRIVATE FUZZ_TARGET="${target}")
    target_link_libraries(fuzz_${target} PRIVATE fuzz_targets -fsanitize=fuzzer)
    add_dependencies(fuzzers fuzz_${target})
  endforeach()
endif()
