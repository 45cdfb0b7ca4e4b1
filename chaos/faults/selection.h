// Selects a fault's targets as a uniform random sample, which is reproducible from the run's seed.
// The generator is implemented here, so a seed gives the same sample on every machine and compiler.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace chaos::faults {

// Returns `count` of the indexes 0..size-1 in ascending order, or all of them if count >= size.
std::vector<size_t> sample(size_t size, size_t count, uint64_t seed);

}  // namespace chaos::faults
