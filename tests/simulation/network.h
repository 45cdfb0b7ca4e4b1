// The network between the simulated processes and the API server. It delays and loses requests, and
// checks and records every write on arrival.
//
// A request is applied when it arrives, and never twice. It arrives within kLongestWay or not at
// all. The guarantees of the lease depend on this bound.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "apiserver/server.h"
#include "kube/transport.h"
#include "simulation/world.h"

namespace simulation {

inline constexpr std::chrono::seconds kLongestWay{4};

// The probability of each fault, per request or per watch.
struct Faults {
    double slow = 0;        // The request takes up to kLongestWay.
    double refused = 0;     // The request does not reach the server.
    double busy = 0;        // The response is 429 or 503.
    double failed = 0;      // The response is 500.
    double lostAnswer = 0;  // The request is applied, then the connection breaks.
    double lateAnswer = 0;  // The request is applied, but the response is 504.
    double cut = 0;         // A watch ends early, in one of several ways.
    double stall = 0;       // A watch is silent for up to 40 s, like a lagging replica.
    double halfOpen = 0;    // A watch is silent until the client abandons it.
    double repeat = 0;      // A line of a watch arrives twice.
    double errorLine = 0;   // A watch sends 429, 500 or garbage, and ends.

    // Draws random probabilities. Each kind of fault is enabled in only some runs.
    static Faults drawn(World& world);
};

// What a process intends to do, against which the network checks its writes.
struct Intention {
    std::string identity;  // The lease holder that its writes require; empty if none is.
    std::map<std::string, std::string> deleting;  // The UID that each delete is meant for, by path.
};

class Network {
  public:
    Network(World& world, test::ApiServer& server) : world_(world), server_(server) {}

    World& world() { return world_; }
    test::ApiServer& server() { return server_; }

    Faults faults;
    bool outage = false;      // While true, the server answers no request.
    kube::ObjectKey lease{};  // The lease that writes must hold; unchecked if it has no name.

    // Signals a change on the server, so that watches check for new events.
    void changed() { ++changes_; }
    uint64_t changes() const { return changes_; }
    // Ends every watch, as the server's timeout does.
    void cutWatches() { ++cuts_; }
    uint64_t cuts() const { return cuts_; }
    // Called when a write was applied.
    std::function<void()> onWrite;
    // Returns the number of applied writes, excluding leases.
    size_t writes() const { return writes_; }

    kube::ApiResult<kube::HttpResponse> arrive(const std::string& who, const Intention& intention,
                                               const kube::HttpRequest& request);

  private:
    void check(const std::string& who, const Intention& intention,
               const kube::HttpRequest& request);
    std::string holder() const;

    World& world_;
    test::ApiServer& server_;
    uint64_t changes_ = 0;
    uint64_t cuts_ = 0;
    size_t writes_ = 0;
};

class Wire final : public kube::Transport {
  public:
    Wire(Network& network, std::string who) : network_(network), who_(std::move(who)) {}

    Intention& intention() { return *intention_; }
    void refuseStreamedLists() { streamedLists_ = false; }
    // Drops the watch lines for which `lost` returns true.
    void lose(std::function<bool(const std::string& line)> lost) { lost_ = std::move(lost); }

    kube::ApiResult<kube::HttpResponse> send(const kube::HttpRequest& request,
                                             std::stop_token stop) override;
    kube::ApiResult<void> stream(const kube::HttpRequest& request, const LineHandler& onLine,
                                 std::stop_token stop) override;

  private:
    struct Life;
    struct Pending;
    Life drawLife(const kube::HttpRequest& request);
    kube::ApiResult<void> follow(test::WatchHandle& watch, const Life& life,
                                 const LineHandler& onLine, const std::stop_token& stop);
    void deliver(const std::string& line, const LineHandler& onLine, const std::stop_token& stop);
    World::Duration way() const;

    Network& network_;
    const std::string who_;
    bool streamedLists_ = true;
    std::function<bool(const std::string& line)> lost_;
    // Shared, because requests may still be in flight when the process ends.
    std::shared_ptr<Intention> intention_ = std::make_shared<Intention>();
};

}  // namespace simulation
