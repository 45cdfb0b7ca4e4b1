// Runs a real HAProxy on loopback with a rendered configuration, in front of stub web pods.
//
// The configuration differs from production in three ways only: free ports and sockets, addresses
// instead of cluster DNS names, and faster health checks. get() is thread-safe.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "e2e/support/process.h"
#include "plan/dns_stub.h"
#include "plan/loadbalancer/haproxy/config.h"
#include "plan/own_port.h"
#include "support/http_ask.h"
#include "support/http_stub.h"

namespace plan_test {

using support::Answer;
using support::ask;

// The environment variable with the key that edges and balancers share, as in a pod.
inline constexpr const char* kEdgeKey = "EDGE_KEY=0123456789abcdefghijABCDEFGHIJxy";

// Returns the path of haproxy, or an empty string if it is not installed.
std::string haproxyBinary();

// Returns the errors and warnings of `haproxy -c` for a configuration; empty if there are none.
std::string haproxyRefuses(const std::string& config);

// A stub web pod that responds with its name. Its counters ignore health checks.
class Pod {
  public:
    explicit Pod(std::string name);

    int port() const { return server_.port(); }
    int hits() const { return hits_; }
    int mostAtOnce() const { return most_; }
    int atOnce() const { return now_; }
    const std::string& name() const { return name_; }

    // The status of responses. With 0 the pod closes the connection without a response.
    std::atomic<int> status = 200;
    std::atomic<int> healthStatus = 200;
    // Requests in order of arrival.
    std::vector<support::StubRequest> requests() const;
    std::vector<std::chrono::steady_clock::time_point> arrivals() const;
    // Makes requests wait for their response until release() is called.
    void hold() { setGate(std::make_shared<support::Gate>()); }
    void release();

  private:
    void answer(const support::StubRequest& request, support::StubReply& reply);
    std::shared_ptr<support::Gate> setGate(std::shared_ptr<support::Gate> gate);

    std::string name_;
    std::atomic<int> hits_ = 0;
    std::atomic<int> now_ = 0;
    std::atomic<int> most_ = 0;
    std::shared_ptr<support::Gate> gate_;
    mutable std::mutex mutex_;
    std::vector<std::chrono::steady_clock::time_point> arrivals_;
    support::HttpStub server_;
};

using PodsByPool = std::map<std::string, std::vector<const Pod*>>;

class Balancer {
  public:
    // Starts HAProxy and waits until it is ready or, without pods, until it listens. `ports` adds
    // other servers to the pool "web". `tuning` is an extra line for the `global` section.
    Balancer(const plan::HaproxyModel& model, const PodsByPool& pods,
             const std::vector<int>& ports = {}, const std::string& tuning = "");
    // Starts an HAProxy that discovers its pods through DNS, as in production.
    Balancer(const plan::HaproxyModel& model, const DnsStub& dns);
    ~Balancer();
    Balancer(const Balancer&) = delete;
    Balancer& operator=(const Balancer&) = delete;

    int port() const { return port_; }
    // Sends one request on a new connection, from the loopback address `from`.
    Answer get(const std::string& path, const std::string& method = "GET",
               const std::string& from = "127.0.0.1") const;
    Answer admin(const std::string& path) const;
    // Signals HAProxy to stop, as a kubelet does. It finishes its open connections first.
    void stop() const;
    std::string log() const;
    // Writes the list of web pods that the operator would publish to the balancer.
    void tell(const std::string& pods) const;
    // Writes the canary's traffic share as the operator would publish it.
    void share(const std::string& text) const;
    // Polls until the circuit breaker has this state. Returns false after ten seconds.
    bool circuitBecomes(int state) const;

  private:
    OwnPort port_;
    OwnPort adminPort_;
    std::string folder_;
    std::unique_ptr<e2e::Background> process_;
};

// Polls until `check` is true. Returns false after ten seconds.
bool soon(const std::function<bool()>& check);

}  // namespace plan_test
