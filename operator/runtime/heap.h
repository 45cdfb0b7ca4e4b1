// Keeps glibc's heap close to the memory actually in use. With another C library, the functions do
// nothing.
#pragma once

namespace runtime {

// Limits the number of malloc arenas. Call it before the first thread starts. By default each watch
// thread gets an arena, whose free memory no other thread can use. A few arenas are enough to avoid
// contention.
void configureHeap(int workers);

// Returns free pages to the kernel, such as those left after a list or a burst of work.
// Thread-safe.
void trimHeap();

}  // namespace runtime
