// Builds the pod that runs scalableapp-probe for one run. The pod is restricted, has no API
// credentials, is owned by the run, and exits by itself.
//
// A Service may keep clients in their own zone. Unless the targets' whole zone fails, the probe
// therefore runs in that zone, or it would never reach a target. It avoids the targets' nodes and
// failing zones, because a probe that dies with its target reports nothing.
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

// An additional address to probe. Its results are reported under `name`.
struct Place {
    std::string name{};
    std::string url{};
    bool operator==(const Place&) const = default;
};

// Makes the pod a ledger, which writes to the application's data stores (ledger/ledger.h).
struct Ledger {
    // The application. The pod gets its label, because the data stores admit only its pods. The pod
    // references the Secret with the credentials, which the controller never reads.
    std::string app{};
    int64_t writesPerSecond = 0;    // the rate of database writes; 0 for none
    int64_t messagesPerSecond = 0;  // the rate of queue messages
    std::string queueLeader{};      // the broker that should lead the ledger's queue; empty for any
    std::string
        databaseSecret{};  // the app's Secret, such as the pooler's; empty for a direct connection
    std::string database{};         // overrides the database named in that Secret
    std::vector<int64_t> shards{};  // the shards, each of which also gets a few writes
    // If set, the pod publishes this burst instead of records. Its `queue` is the name in RabbitMQ.
    std::optional<api::ChaosBurst> burst{};
    bool flushCache = false;  // if true, the pod flushes the cache instead of writing records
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

// Makes the pod keep a disturbance in force at the twin's relay.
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
    int placeRequestsPerSecond = 5;  // the rate for each of `places`
    std::optional<Ledger> ledger{};
    std::optional<int64_t> cpuMillicores{};  // the pod's CPU request; empty for the default
    std::chrono::seconds lifetime{300};
    std::set<std::string> nearZones{};
    std::set<std::string> avoidNodes{};
    std::set<std::string> avoidZones{};
    bool mustAvoid = false;  // makes avoidNodes and avoidZones a hard requirement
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
// Returns the name of the pod that adds the load of a LoadStep, a LoadRamp or a QueueBurst.
std::string stepName(const std::string& runName);
std::string ledgerName(const std::string& runName);
// Returns the URL of `path` at the application's public Service.
std::string urlOf(const std::string& app, const std::string& namespace_, const std::string& path);
base::Json ownerReference(const std::string& runName, const std::string& runUid);
// Returns the security context of the containers that a run starts.
base::Json restrictedContext();
base::Json probePod(const PodRequest& request);

}  // namespace chaos::probes
