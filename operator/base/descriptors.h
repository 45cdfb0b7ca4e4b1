// Pipes and sockets that child processes do not inherit, on Linux and macOS.
#pragma once

namespace base {

// Opens a pipe like pipe(): stores two descriptors in `ends`, and returns 0 or -1.
int openPipe(int* ends, bool nonBlocking = false);

// Opens a non-blocking TCP socket. Returns the descriptor or -1.
int openTcpSocket(int family);

}  // namespace base
