# The simulated cluster of the planner's tests: plan_test drives it through Simulation.
set(cluster controllers.cpp lockstep.cpp model_cluster.cpp servers.cpp)
add_library(model_cluster STATIC ${cluster})
target_include_directories(model_cluster PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(model_cluster PUBLIC sa_plan PRIVATE GTest::gtest)
sa_batch(model_cluster)

file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *.cpp)
list(REMOVE_ITEM sources ${cluster})
sa_test(model_test SOURCES ${sources} LINK model_cluster sa_cli spec_fields PROPERTIES TIMEOUT 1200
        LONG Walks.OfNewSeedsKeepEveryPromise)
target_compile_definitions(model_test PRIVATE CRDS="${PROJECT_SOURCE_DIR}/crds")
