#include "runtime/wakeup.h"

#include <poll.h>
#include <pthread.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <array>
#include <cstdint>

namespace runtime {

Wakeup::Wakeup() : bell_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGTERM);
    sigaddset(&set, SIGINT);
    pthread_sigmask(SIG_BLOCK, &set, &maskBefore_);
    signals_ = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
}

Wakeup::~Wakeup() {
    close(bell_);
    close(signals_);
    pthread_sigmask(SIG_SETMASK, &maskBefore_, nullptr);
}

void Wakeup::ring() const {
    const uint64_t one = 1;
    [[maybe_unused]] const auto written = write(bell_, &one, sizeof one);
}

bool Wakeup::sleep(std::chrono::milliseconds limit) const {
    std::array<pollfd, 2> files{{{signals_, POLLIN, 0}, {bell_, POLLIN, 0}}};
    poll(files.data(), files.size(), static_cast<int>(limit.count()));
    uint64_t rings = 0;
    [[maybe_unused]] const auto cleared = read(bell_, &rings, sizeof rings);
    signalfd_siginfo info;
    return read(signals_, &info, sizeof info) == sizeof info;
}

}  // namespace runtime
