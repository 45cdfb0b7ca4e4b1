// Pipes and sockets that child processes do not inherit, on Linux and macOS. Thread safety: any thread.
#pragma once

namespace base {

// As pipe(): fills two descriptors, and returns 0 or -1.
int openPipe(int* ends, bool nonBlocking = false);

// Non-blocking. Returns the descriptor or -1.
int openTcpSocket(int family);

}  // namespace base
