// Keeps glibc's heap close to what the process uses. With another C library these do nothing.
//
//   runtime::configureHeap(options.workers);    // before the first thread starts
//   runtime::trimHeap();                        // from time to time
//
// Thread safety: trimHeap from any thread.
#pragma once

namespace runtime {

// By default each watch's thread gets an arena, whose free room no other thread can use. A few
// arenas are enough to keep the workers from waiting for each other.
void configureHeap(int workers);

// Gives the free pages that a list or a burst has left back to the kernel.
void trimHeap();

}  // namespace runtime
