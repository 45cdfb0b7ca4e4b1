// The pod that carries scalableapp-probe for one run: restricted, without any API credentials,
// owned by the run so that it cannot outlive it, and ending by itself.
//
//   base::Json pod = probes::probePod({.name = probes::podName(run),
//                                      .image = flag,
//                                      .url = "http://shop.ns.svc/",
//                                      .requestsPerSecond = 100,
//                                      .lifetime = 330s,
//                                      .avoidZones = {"z1"}});
//   client.create(kPods, pod, stop);       // AlreadyExists: it is there from before a crash
//
// A Service may keep visitors in their own zone: where the targets' zone goes on, the probe is a
// visitor of that zone, or it would never ask a pod that is hit. It prefers nodes without targets,
// and zones that do not fail: a probe that dies with its target has seen nothing.
// Thread safety: pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "api/chaos.h"
#include "api/platform.h"
#include "base/json.h"

namespace chaos::probes {

// Another place than the url that is looked at, and told of by its name.
struct Place {
    std::string name{};
    std::string url{};
    bool operator==(const Place&) const = default;
};

// Writes into the application's data instead of visits to its address (ledger/ledger.h).
struct Ledger {
    // Whose pod it is as well: an application's data lets in nobody else. The log-in is in a Secret
    // that the pod refers to, and nobody here reads it.
    std::string app{};
    int64_t writesPerSecond = 0;    // into the database; 0: none
    int64_t messagesPerSecond = 0;  // through the queue
    std::string queueLeader{};  // the address of the broker that is to lead its queue; empty: any
    std::string
        databaseSecret{};    // the application's own, such as the pooler's; empty: the direct one
    std::string database{};  // in place of that Secret's
    std::vector<int64_t> shards{};  // each gets a few writes as well
    // In place of all records. Its `queue` is the name in RabbitMQ.
    std::optional<api::ChaosBurst> burst{};
    bool flushCache = false;  // likewise
};

// A copy of a web pod, whose connections to some servers pass a relay (pods/twin.h).
struct Twin {
    struct Server {
        std::vector<std::string> names;  // the relay connects to the first
        int64_t port = 0;
    };
    base::Json podTemplate{};
    std::string app{};
    std::vector<Server> servers{};
};

// Keeps a disturbance in force at the twin's relay.
struct Disturb {
    std::string address{};
    std::string effect{};
    int64_t delayMilliseconds = 0;
};

struct PodRequest {
    std::string name{};  // podName, stepName or ledgerName of the run
    std::string namespace_{};
    std::string runName{};
    std::string runUid{};
    std::string image{};
    std::string url{};
    std::map<std::string, std::string> headers{};
    int requestsPerSecond = 100;
    std::optional<api::ChaosRamp> ramp{};  // each of its steps adds `requestsPerSecond`
    std::vector<Place> places{};
    int placeRequestsPerSecond = 5;  // at each of them
    std::optional<Ledger> ledger{};
    std::optional<int64_t> cpuMillicores{};  // its CPU request; empty: the default
    std::chrono::seconds lifetime{300};
    std::set<std::string> nearZones{};
    std::set<std::string> avoidNodes{};
    std::set<std::string> avoidZones{};
    bool mustAvoid = false;  // rather not run at all than run there
    std::vector<std::string> imagePullSecrets{};
    std::vector<api::Toleration> tolerations{};
    std::map<std::string, std::string> nodeSelector{};  // used if `overrides` has none
    api::Platform platform{};
    api::ChaosRequest http{};
    int64_t fallbackStatus = 0;  // as in topology::App
    std::string fallbackBody{};
    std::vector<api::ChaosJourney> journeys{};
    api::Overrides overrides{};
    std::optional<Twin> twin{};
    std::optional<Disturb> disturb{};
};

inline constexpr const char* kRunLabel = "scalableapp.dev/chaos-run";
inline constexpr const char* kContainer = "probe";
inline constexpr int64_t kProbeUser = 65532;

std::string podName(const std::string& runName);
// The pod that adds the load of a LoadStep, a LoadRamp or a QueueBurst.
std::string stepName(const std::string& runName);
std::string ledgerName(const std::string& runName);
// What visitors of an application ask for.
std::string urlOf(const std::string& app, const std::string& namespace_, const std::string& path);
base::Json ownerReference(const std::string& runName, const std::string& runUid);
// The security context of our containers.
base::Json restrictedContext();
base::Json probePod(const PodRequest& request);

}  // namespace chaos::probes
