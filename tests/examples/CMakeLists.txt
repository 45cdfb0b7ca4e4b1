add_test(NAME unit.Readme.TheFirstMinutePrintsWhatItShows
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/first_minute_test.py ${PROJECT_SOURCE_DIR}/README.md
                 $<TARGET_FILE:kubectl-scalableapp>)
set_tests_properties(unit.Readme.TheFirstMinutePrintsWhatItShows PROPERTIES LABELS unit TIMEOUT 60)

if(NOT TARGET shop)
  return()
endif()
add_library(shop_test_support STATIC shop_process.cpp)
target_include_directories(shop_test_support PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_compile_definitions(shop_test_support PRIVATE SHOP_BINARY="$<TARGET_FILE:shop>")

sa_test(shop_test SOURCES shop_routes_test.cpp shop_url_test.cpp shop_process_test.cpp thumbnail_test.cpp
        LINK shop_test_support sa_shop PkgConfig::SHOP_PICTURES)

add_test(NAME unit.ShopTraffic COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/traffic_test.py $<TARGET_FILE:shop>)
set_tests_properties(unit.ShopTraffic PROPERTIES LABELS unit TIMEOUT 120)

# One test for ctest, not one each: PostgreSQL, Redis and RabbitMQ are started once for all of them.
add_executable(shop_stores_test caching_test.cpp shop_stores_test.cpp shop_whole_test.cpp stores_test.cpp servers.cpp wire.cpp
                                shop_pictures_test.cpp)
sa_batch(shop_stores_test)
target_compile_definitions(shop_stores_test PRIVATE STORE_SERVER="${PROJECT_SOURCE_DIR}/tests/bundle/store-server")
target_link_libraries(shop_stores_test PRIVATE shop_test_support sa_shop PkgConfig::RABBITMQ PkgConfig::SHOP_PICTURES
                                               test_processes GTest::gtest GTest::gtest_main)
add_test(NAME unit.ShopWithItsStores COMMAND shop_stores_test --gtest_filter=-ShopPictures.*)
set_tests_properties(unit.ShopWithItsStores PROPERTIES LABELS unit TIMEOUT 300 COST 100
                     SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]")
# Its first run builds versitygw.
add_test(NAME component.ShopWithItsBucket COMMAND shop_stores_test --gtest_filter=ShopPictures.*)
set_tests_properties(component.ShopWithItsBucket PROPERTIES LABELS "component;long" TIMEOUT 900 SKIP_REGULAR_EXPRESSION "\\[  SKIPPED \\]")
