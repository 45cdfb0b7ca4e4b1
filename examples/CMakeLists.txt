if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/shop/CMakeLists.txt)
  add_subdirectory(shop)
  if(TARGET sa_shop)
    sa_embed(examples/shop)  # the page's files
  endif()
endif()
