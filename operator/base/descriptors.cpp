#include "base/descriptors.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace base {

#ifdef __linux__

int openPipe(int* ends, bool nonBlocking) {
    return ::pipe2(ends, O_CLOEXEC | (nonBlocking ? O_NONBLOCK : 0));
}

int openTcpSocket(int family) {
    return ::socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_TCP);
}

#else

namespace {

// Sets close-on-exec and O_NONBLOCK afterwards, because macOS cannot set them at creation.
int withDescriptorFlags(int descriptor, bool nonBlocking) {
    if (descriptor >= 0) {
        ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
        ::fcntl(descriptor, F_SETFL, nonBlocking ? O_NONBLOCK : 0);
    }
    return descriptor;
}

}  // namespace

int openPipe(int* ends, bool nonBlocking) {
    if (::pipe(ends) != 0) {
        return -1;
    }
    withDescriptorFlags(ends[0], nonBlocking);
    withDescriptorFlags(ends[1], nonBlocking);
    return 0;
}

int openTcpSocket(int family) {
    return withDescriptorFlags(::socket(family, SOCK_STREAM, IPPROTO_TCP), true);
}

#endif

}  // namespace base
