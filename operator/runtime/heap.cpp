#include "runtime/heap.h"

#include <malloc.h>

#include <algorithm>

namespace runtime {

void configureHeap([[maybe_unused]] int workers) {
#ifdef __GLIBC__
    // Few arenas suffice because most workers only wait for pods, and each arena retains its own
    // memory.
    constexpr int kMostArenas = 4;
    mallopt(M_ARENA_MAX, std::min(workers, kMostArenas));
    // Setting the default explicitly stops glibc from raising the threshold whenever a large block
    // is freed. Otherwise the memory of the next metrics page would stay in the heap.
    constexpr int kLargeBlock = 128 * 1024;
    mallopt(M_MMAP_THRESHOLD, kLargeBlock);
#endif
}

void trimHeap() {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

}  // namespace runtime
