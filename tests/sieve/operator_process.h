// Runs the operator's binary as a child process, which dies with the test. kill() sends SIGKILL.
// Any thread may call kill() and suspend(); all other members belong to one thread.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <optional>
#include <string>

namespace sieve {

class OperatorProcess {
  public:
    // `pod` is the replica's name in leader election. If it is empty, there is no election.
    OperatorProcess(std::string kubeconfig, std::string log, std::string pod = "")
        : kubeconfig_(std::move(kubeconfig)), log_(std::move(log)), pod_(std::move(pod)) {}
    ~OperatorProcess();
    OperatorProcess(const OperatorProcess&) = delete;
    OperatorProcess& operator=(const OperatorProcess&) = delete;

    void start();
    void kill();
    // Waits for the end of a process that was killed.
    void reap();
    bool killed() const { return killed_; }
    // Freezes the process until resume(), and returns once it has stopped. Its clocks keep running.
    void suspend();
    void resume();
    // Returns the exit code, or nothing if the process still runs or did not exit by itself.
    std::optional<int> awaitExit(std::chrono::milliseconds patience);
    // Returns the output of the process across all its restarts.
    std::string log() const;

  private:
    std::string kubeconfig_;
    std::string log_;
    std::string pod_;
    std::atomic<pid_t> pid_{0};
    std::atomic<bool> killed_{false};
};

}  // namespace sieve
