// Runs the steps of life.h against the operator's real binary, and simulates the Kubernetes
// controllers. Use each scenario from one thread. Scenarios are independent of each other.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "apiserver/http_front.h"
#include "apiserver/server.h"
#include "sieve/life.h"
#include "sieve/operator_process.h"

namespace sieve {

// The number of objects that the operator created and deleted, by resource ("deployments").
struct Counts {
    std::map<std::string, int> created;
    std::map<std::string, int> deleted;
    bool operator==(const Counts&) const = default;
    std::string str() const;
};

class Scenario {
  public:
    // `name` names the scenario's files. Leader election is used only with several replicas.
    explicit Scenario(const std::string& name, size_t replicas = 1);
    ~Scenario();
    Scenario(const Scenario&) = delete;
    Scenario& operator=(const Scenario&) = delete;

    // Performs the user's action of that step.
    void act(size_t step);
    // Waits until nothing changes any more. Returns false if changes continue.
    bool settle();
    // Waits until the cluster has this state, and returns false if it never does. A single operator
    // that was killed is restarted.
    bool settleAs(const std::string& state);
    bool settleWhen(const std::function<bool()>& holds);
    // Waits until nothing changes and the cluster has this state. Silence alone is not enough,
    // because on a busy machine the operator may not have started yet.
    bool restAs(const std::string& state);
    // Waits until every replica has opened all its watches and requests have ceased.
    bool awaitWatching();

    // Returns all objects except events and leases, without the fields that vary by run.
    std::string state() const;
    // Counts created and deleted objects, except events and leases.
    Counts counts() const;
    // Counts the created events by reason.
    std::map<std::string, int> events() const;
    // Counts the operator's requests that changed something.
    size_t mutations() const;
    std::vector<std::string> mutationsSince(size_t first) const;
    std::string log() const;

    test::ApiServer& server() { return *server_; }
    OperatorProcess& replica(size_t which) { return *replicas_[which].process; }
    // Returns the replica that holds the lease, or nothing if none ever did.
    std::optional<size_t> leader() const;
    // Returns the writes that replicas made while another held the lease. Events are excluded,
    // because their thread may be suspended between checking the lease and sending the request.
    std::vector<std::string> writesWithoutLease() const;
    // Deletes the Service in a replica's name, as a faulty operator would, to test the checks.
    void misbehave(size_t which = 0);
    // Calls `act` on another thread after write number `write` is applied, before its response.
    void afterWrite(size_t write, std::function<void()> act);
    // Like afterWrite(), but counts only the writes of reconciles, not events or leases. The
    // reconcile is therefore waiting for the response while `act` runs.
    void afterReconciled(size_t write, std::function<void()> act);
    void kill(size_t which = 0);
    void start();

  private:
    struct Replica {
        std::unique_ptr<test::HttpFront> front;  // One per replica, to identify the sender.
        std::unique_ptr<OperatorProcess> process;
    };

    void add(bool elected);
    void check(size_t who, const std::string& method, const std::string& target, int status);
    bool playControllers();
    bool scaleDeployments();
    bool reportDeployments();

    std::string folder_;
    std::shared_ptr<test::ApiServer> server_;
    std::vector<Replica> replicas_;
    mutable std::mutex mutex_;
    std::vector<std::string> trespasses_;
    size_t reconciled_ = 0;
    size_t actAfter_ = 0;
    std::function<void()> act_;
};

// The results of a run without faults, computed once per process.
struct Reference {
    std::vector<std::string> states;    // The cluster's state after each step.
    std::vector<std::string> versions;  // The server's version after each step.
    std::vector<Counts> counts;         // The cumulative counts after each step.
    std::map<std::string, int> events;
    size_t mutations = 0;
    size_t reconciled = 0;  // The number of mutations other than events.
    std::string problem;    // Empty if the run succeeded.
};
const Reference& reference();

// Runs job(0) to job(count - 1), a few at a time, and returns the problems that they report.
std::vector<std::string> inParallel(size_t count, const std::function<std::string(size_t)>& job,
                                    size_t atATime = 5);

// Describes where two states differ, for failure messages.
std::string difference(const std::string& expected, const std::string& actual);

}  // namespace sieve
