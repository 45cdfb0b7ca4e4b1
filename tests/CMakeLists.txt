# Mirrors the tree above; each folder that has tests has a CMakeLists.txt.
if(SCALABLEAPP_FUZZ)
  add_subdirectory(fuzz)
  return()  # the others run programs that clang 14 does not build: examples/shop
endif()
foreach(folder support apiserver base kube runtime simulation api plan reconcile cli charts chaos examples lint cluster sieve component bundle e2e soak fuzz)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
