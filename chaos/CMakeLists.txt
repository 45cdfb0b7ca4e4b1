# What the probe's process consists of: plain HTTP and JSON lines, nothing of the API client.
file(GLOB probe_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} probe/*.cpp)
set(probe_library ${probe_sources})
list(REMOVE_ITEM probe_library probe/main.cpp probe/relay_command.cpp)
add_library(sa_probe STATIC ${probe_library})
sa_batch(sa_probe "/relay")
target_include_directories(sa_probe PUBLIC ${PROJECT_BINARY_DIR}/layers/chaos)
target_link_libraries(sa_probe PUBLIC sa_base sa_api Threads::Threads PRIVATE Boost::headers)

add_executable(scalableapp-probe probe/main.cpp probe/relay_command.cpp)
target_link_libraries(scalableapp-probe PRIVATE sa_probe CLI11::CLI11 Boost::headers)
install(TARGETS scalableapp-probe)

# What keeps the ledgers of writes; of the image's programs the only one that speaks SQL and AMQP.
# The injector of Freeze is part of it, because freezing commits takes SQL.
find_package(PkgConfig REQUIRED)
pkg_check_modules(PQ REQUIRED IMPORTED_TARGET libpq)
pkg_check_modules(RABBITMQ REQUIRED IMPORTED_TARGET librabbitmq)
pkg_check_modules(HIREDIS REQUIRED IMPORTED_TARGET hiredis)
file(GLOB ledger_sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ledger/*.cpp freeze/*.cpp)
set(ledger_library ${ledger_sources})
list(REMOVE_ITEM ledger_library ledger/main.cpp)
add_library(sa_ledger STATIC ${ledger_library})
sa_batch(sa_ledger)
target_link_libraries(sa_ledger PUBLIC sa_probe PRIVATE PkgConfig::PQ PkgConfig::RABBITMQ PkgConfig::HIREDIS)

add_executable(scalableapp-ledger ledger/main.cpp)
target_link_libraries(scalableapp-ledger PRIVATE sa_ledger CLI11::CLI11)
install(TARGETS scalableapp-ledger)

# A process of its own: it shares the runtime and the API types with the operator, nothing of its reconciler.
sa_layer(NAME chaos DIR chaos DEPENDS runtime api probe EXCLUDE main.cpp ${probe_sources} ${ledger_sources}
         PRECOMPILED sa_precompiled GROUPS "/(effects|faults|run)/" "/controller/")

add_executable(scalableapp-chaos main.cpp)
target_link_libraries(scalableapp-chaos PRIVATE sa_chaos CLI11::CLI11)
install(TARGETS scalableapp-chaos)
