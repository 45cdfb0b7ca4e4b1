# Mirrors the tree above; each folder that has tests has a CMakeLists.txt.
if(SCALABLEAPP_FUZZ)
  add_subdirectory(fuzz)
  return()  # the others run examples/shop, which this build leaves out
endif()
foreach(folder support apiserver base kube runtime simulation api plan reconcile cli charts gitops chaos examples docs lint servers sieve
        fuzz cluster component bundle e2e soak)
  add_subdirectory(${folder})
endforeach()
sa_derive_programs(${CMAKE_CURRENT_SOURCE_DIR})

# These stages put the programs into images before their tests start.
add_dependencies(tests-e2e programs)
add_dependencies(tests-cluster programs)
