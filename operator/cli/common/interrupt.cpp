#include "cli/common/interrupt.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <thread>

namespace cli {
namespace {

std::atomic<int> caughtSignal{0};

}  // namespace

void catchInterrupts() {
    struct sigaction action {};
    action.sa_handler = [](int number) { caughtSignal = number; };
    action.sa_flags = SA_RESTART;
    for (const int number : {SIGINT, SIGTERM, SIGHUP}) {
        struct sigaction before {};
        sigaction(number, nullptr, &before);
        // SIGHUP stays ignored if the process was started with nohup.
        if (number != SIGHUP || before.sa_handler != SIG_IGN) {
            sigaction(number, &action, nullptr);
        }
    }
    // A closed pipe must not end the process before it has cleaned up.
    std::signal(SIGPIPE, SIG_IGN);
    // If SIGCHLD was inherited as ignored, the exit codes of child processes would be lost.
    std::signal(SIGCHLD, SIG_DFL);
}

bool interrupted() {
    return caughtSignal != 0;
}

int exitCodeOfInterrupt() {
    return 128 + caughtSignal;
}

bool sleepUnlessInterrupted(std::chrono::milliseconds time) {
    constexpr std::chrono::milliseconds kSlice{50};
    for (; time.count() > 0 && !interrupted(); time -= kSlice) {
        std::this_thread::sleep_for(std::min(time, kSlice));
    }
    return !interrupted();
}

}  // namespace cli
