#include "runtime/heap.h"

#include <malloc.h>

namespace runtime {

void configureHeap([[maybe_unused]] int workers) {
#ifdef __GLIBC__
    mallopt(M_ARENA_MAX, workers);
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
