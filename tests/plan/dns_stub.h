// A DNS server on loopback, over TCP. It lists the pods with the given ports, in a different order
// each time, and resolves every name to loopback.
#pragma once

#include <atomic>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "plan/own_port.h"

namespace plan_test {

class DnsStub {
  public:
    explicit DnsStub(std::vector<int> pods);
    ~DnsStub();
    DnsStub(const DnsStub&) = delete;
    DnsStub& operator=(const DnsStub&) = delete;

    static constexpr int kNothing = 0;
    static constexpr int kServerFailure = 2;
    static constexpr int kNoSuchName = 3;
    static constexpr int kRefused = 5;
    static constexpr int kSilence = -1;

    int port() const { return port_; }
    // Replaces the list of pod ports.
    void tell(std::vector<int> pods);
    // Makes all further queries fail with `how`, one of the constants above.
    void fail(int how) { failure_ = how; }
    // Returns the number of queries for the pod list.
    int told() const { return told_; }

  private:
    void serve();
    void answerOn(int connection);
    std::string answerTo(const std::string& query);

    std::mutex mutex_;
    std::vector<int> pods_;
    std::atomic<int> failure_ = kNothing;
    OwnPort port_;
    std::atomic<int> told_ = 0;
    std::atomic<bool> over_ = false;
    std::thread thread_;
};

}  // namespace plan_test
