#include "runtime/heap.h"

#include <malloc.h>

#include <algorithm>

namespace runtime {

void configureHeap([[maybe_unused]] int workers) {
#ifdef __GLIBC__
    // A few malloc arenas suffice, because most worker threads only wait for pods. More arenas
    // would waste memory, because each keeps its own free blocks.
    constexpr int kMostArenas = 4;
    mallopt(M_ARENA_MAX, std::min(workers, kMostArenas));
    // By default, glibc raises the mmap threshold whenever a large block is freed. Later large
    // buffers, such as a /metrics response, then stay in the heap. A fixed threshold prevents that.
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
