#include "chaos/probe/signals.h"

#include <csignal>
#include <thread>
#include <utility>

namespace chaos::probe {

sigset_t blockStopSignals() {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGTERM);
    sigaddset(&signals, SIGINT);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    return signals;
}

void stopOnSignal(std::function<void()> stop) {
    std::thread([signals = blockStopSignals(), stop = std::move(stop)] {
        int got = 0;
        if (sigwait(&signals, &got) == 0) {
            stop();
        }
    }).detach();
}

}  // namespace chaos::probe
