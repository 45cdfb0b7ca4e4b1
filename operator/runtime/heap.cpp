#include "runtime/heap.h"

#include <malloc.h>

#include <algorithm>

namespace runtime {

void configureHeap([[maybe_unused]] int workers) {
#ifdef __GLIBC__
    // Most workers only wait for pods, and each arena keeps memory of its own.
    constexpr int kMostArenas = 4;
    mallopt(M_ARENA_MAX, std::min(workers, kMostArenas));
    // This is the default, but glibc raises an unset one with each large block that is freed. The
    // next page of metrics would then stay in the heap.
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
