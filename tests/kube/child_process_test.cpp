#include "kube/child_process.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <thread>

namespace {

using kube::ChildOptions;
using kube::ChildProcess;

// Returns the child's output up to its end, or up to the first `marker` if that is not empty.
std::string readChildOutput(ChildProcess& child, const std::string& marker = "") {
    std::string out;
    for (int i = 0; i < 6000 && !child.outputHasEnded(); ++i) {
        out += child.output();
        if (!marker.empty() && out.contains(marker)) {
            break;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    return out;
}

TEST(ChildProcess, EachStreamGoesWhereTheOptionsSay) {
    ChildProcess child({"sh", "-c", "cat; echo out; echo $HOME >&2"},
                       {.input = ChildOptions::kNull,
                        .output = ChildOptions::kNull,
                        .errors = ChildOptions::kCapture,
                        .variables = {{"HOME", "replaced"}}});
    EXPECT_EQ(readChildOutput(child), "replaced\n");
}

TEST(ChildProcess, AFailedStartHasACause) {
    ChildProcess missing({"no-such-program"}, {});
    EXPECT_EQ(missing.startError(), ENOENT);
    EXPECT_EQ(missing.exitCode(), 126);
    EXPECT_EQ(ChildProcess({"/dev/null"}, {}).startError(), EACCES);
}

TEST(ChildProcess, KillEndsTheWholeGroup) {
    ChildProcess child({"sh", "-c", "sleep 60 & echo started; wait"},
                       {.output = ChildOptions::kCapture, .ownGroup = true});
    ASSERT_EQ(readChildOutput(child, "\n"), "started\n");
    child.kill();
    EXPECT_EQ(child.exitCode(), 128 + SIGKILL);
    EXPECT_EQ(child.endingSignal(), SIGKILL);
    readChildOutput(child);
    EXPECT_TRUE(child.outputHasEnded()) << "sleep keeps the output open while it runs";
}

TEST(ChildProcess, MayEndWithItsThreadEvenIfThatBlocksSignals) {
    std::optional<ChildProcess> child;
    std::jthread([&] {
        sigset_t all;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, nullptr);
        child.emplace(std::vector<std::string>{"sleep", "60"},
                      ChildOptions{.output = ChildOptions::kCapture, .endsWithThread = true});
    }).join();
    readChildOutput(*child);
    EXPECT_TRUE(child->outputHasEnded());
}

}  // namespace
