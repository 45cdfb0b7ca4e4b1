# The runtime and its faults in simulated time: thousands of seeds, each a run of its own.
sa_test(simulation_test
        SOURCES cluster.cpp fiber.cpp model.cpp network.cpp process.cpp simulation.cpp
                simulation_test.cpp world.cpp
        LINK sa_runtime sa_test_apiserver PROPERTIES TIMEOUT 600
        LONG Defects/Planted.* Shard/Seeds.Hold/4 Shard/Seeds.Hold/5 Shard/Seeds.Hold/6 Shard/Seeds.Hold/7 Shard/Seeds.Hold/8
             Shard/Seeds.Hold/9 Shard/Seeds.Hold/10 Shard/Seeds.Hold/11 Shard/Seeds.Hold/12 Shard/Seeds.Hold/13 Shard/Seeds.Hold/14
             Shard/Seeds.Hold/15)
# Time is what thousands of seeds cost: minutes under a sanitizer. What is precompiled is not optimised.
target_compile_options(simulation_test PRIVATE -O2)
set_target_properties(simulation_test PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
target_compile_options(sa_test_apiserver PRIVATE -O1)
