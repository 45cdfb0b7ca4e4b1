// The input and output of a run's state machine: the observed cluster state (Seen), and the actions
// that a step can request (Action). Every action is idempotent.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "api/chaos.h"
#include "base/json.h"
#include "chaos/model/status.h"
#include "chaos/model/timetable.h"
#include "chaos/pods/pod.h"
#include "chaos/probe/samples.h"
#include "chaos/topology/cpu.h"
#include "chaos/topology/tenant.h"
#include "chaos/topology/topology.h"

namespace chaos::run {

// The experiment or the schedule that a run's spec names.
struct Maker {
    bool isSchedule = false;
    std::string name;
    std::string ownerUid;    // empty if the run's controller reference names another owner
    int64_t generation = 0;  // the experiment's generation when the run was copied from it
};

struct Run {
    std::string namespace_;
    std::string name;
    std::string uid;
    bool deleting = false;
    std::optional<base::WallTime> deletedAt;  // set while `deleting` is true
    std::vector<std::string> finalizers;      // kHeldFinalizer and any finalizers of others
    std::string abort;  // the reason from the abort annotation; empty if there is none
    bool hasRunningLabel =
        false;            // the run has the label that sets ChaosRunning on its application
    bool paused = false;  // the run has the pause annotation, and starts nothing
    api::ChaosExperimentSpec spec;
    bool withoutFault = false;  // a control run: the same load, but no fault
    Status status;
    std::optional<base::WallTime> scheduledAt = {};  // set if a ChaosSchedule started it
    std::optional<Maker> maker = {};                 // empty if a user created the run directly
    bool restored = false;                           // the run was restored from a backup

    // Whether the run has kHeldFinalizer, which delays its deletion until the fault is reverted.
    bool held() const;
};

// The permissions and drivers of this installation of the chaos controller.
struct Site {
    bool nodes = false;            // may mark and cordon nodes
    bool power = false;            // has a power driver
    bool networkPolicies = false;  // the administrator declares that the network enforces them
    bool containers = false;       // may change pods
    bool cables = false;           // has a driver that disconnects nodes from the network
    bool sharedNodes = false;      // experiments may take down nodes that have unrelated pods
    bool operators = false;        // may kill pods of the operator
    std::string operatorNamespace;
    std::string podNamespace;  // the controller's own namespace; empty outside the cluster
    std::string podName;
    bool freeze = false;        // may add ephemeral containers to pods
    bool dependencies = false;  // may start a copy of a web pod
};

// The observed state of a pod that a run has started, such as its probe.
struct ProbeSeen {
    std::string uid;  // empty if the pod does not exist
    bool running = false;
    bool ended = false;  // the pod's phase is Succeeded or Failed
    bool deleting = false;
    std::string problem;  // why the pod is not running, such as "ImagePullBackOff: ..."
};

// The current state of the experiment or the schedule that created a run.
struct MakerSeen {
    std::string uid;
    bool paused = false;
    bool dryRun = false;
    int64_t generation = 0;
    std::optional<schedule::Timetable> timetable = {};  // set only for a valid schedule
    schedule::Seen state = {};
};

struct CreateProbe {
    probes::PodRequest pod;
};
struct RemoveProbe {
    std::string name;
    std::string uid;
    std::optional<int64_t> graceSeconds = {};  // empty for the pod's own grace period
};
struct KillPod {
    std::string namespace_;
    std::string name;
    std::string uid;
    std::optional<int64_t> graceSeconds;  // empty for the pod's own grace period
};
struct EvictPod {  // uses the Eviction API, which respects disruption budgets
    std::string namespace_;
    std::string name;
    std::string uid;
    std::optional<int64_t> graceSeconds;
};
struct RestartContainer {  // sends a JSON patch that tests the pod's UID and resourceVersion
    std::string namespace_;
    std::string name;
    std::string uid;
    base::Json patch;
};
struct AddInjector {  // adds the ephemeral container of a Freeze
    std::string pod;
    std::string uid;
    bool first = false;    // the pod has no ephemeral container yet
    base::Json container;  // the container's spec, without its image
};
struct AwaitEffect {};  // does nothing, and waits for an effect to begin or end
struct PatchNode {      // sends a merge patch that carries the node's resourceVersion
    std::string name;
    base::Json patch;
};
struct SwitchPower {
    std::string node;
    bool on = false;
};
struct SwitchCable {
    std::string node;
    bool on = false;
};
struct CreatePolicy {
    base::Json policy;
};
struct RemovePolicy {
    std::string name;
    std::string uid;
};
struct HoldRun {  // adds kHeldFinalizer to the run, or removes it
    bool on = false;
};
struct RemoveRunningLabel {};  // removes the label that sets ChaosRunning on the application
using Action = std::variant<CreateProbe, RemoveProbe, KillPod, EvictPod, RestartContainer,
                            PatchNode, SwitchPower, SwitchCable, CreatePolicy, RemovePolicy,
                            HoldRun, RemoveRunningLabel, AddInjector, AwaitEffect>;

struct ActionResult {
    Action action;
    // The action's error, or empty on success. `transient` says that a retry may succeed.
    std::string error;
    bool transient = false;
};

struct Seen {
    base::WallTime now;
    // The time of this process's last poll of the run whose result was saved, if there was one.
    std::optional<base::WallTime> lastLook;
    uint64_t chance = 0;  // a random number, used if the run has no seed yet
    Site site;
    std::optional<topology::App> app;  // empty if the ScalableApp does not exist
    std::vector<topology::Pod> pods;   // all pods of the application
    std::vector<topology::Node> nodes;
    // The CPU use of the pods that have a CPU limit. Empty if the metrics API did not respond.
    std::optional<std::vector<topology::CpuUse>> cpu = {};
    // All pods on the nodes in Needs::tenantsOf, by node name.
    std::map<std::string, std::vector<topology::Tenant>> tenants;
    bool tenantsRefused = false;  // the API server refused to list pods of all namespaces
    // The nodes that have another ready chaos controller. Read only if this one is among `tenants`.
    std::vector<std::string> standIns;
    std::map<std::string, int64_t> budgets;  // desiredHealthy of disruption budgets, by tier label
    std::map<std::string, int64_t> desired;  // the Deployments' desired replicas, by tier label
    std::optional<topology::Scaler> scaler;
    std::vector<topology::Pod> operators;  // the operator's pods; the leader has the role "Leader"
    std::string otherRun;                  // a run of the same application that goes first
    ProbeSeen probe;
    ProbeSeen step;                        // the pod that adds a fault's load
    ProbeSeen ledger;                      // the pod that writes into the application's data
    std::optional<std::string> policyUid;  // the UID of the run's NetworkPolicy
    std::optional<probe::Series> series;   // the probe's log; empty if it could not be read
    std::optional<probe::Series> stepSeries;
    std::optional<probe::Series> ledgerSeries;  // has one view for each store that it writes to
    std::optional<probe::Series> tail;          // the probe's last seconds, without a header
    std::optional<probe::Series> stepTail;
    std::vector<ActionResult> results;  // the results of the previous step's actions
    // Describes a read that the phase needs but the API server refused. If it is set, only the
    // fields that needsToRevert() requests are valid.
    std::string refused;
    bool blind = false;  // those reads were refused too, so no revert can be confirmed
    std::optional<MakerSeen> maker = {};  // empty if the owner is gone or being deleted
    ProbeSeen twin = {};                  // the copy of a web pod in a Dependency fault
    std::optional<topology::Pod> twinPod = {};
    base::Json webTemplate = nullptr;  // the serving web pods' template, read before the fault
    std::string webTemplateHash = {};  // covers all web Deployments; empty if none was seen
    bool otherRunIsStuck = false;      // the run ahead is long past its time limit
    std::string waitingRun = {};       // a run that waits for this one
};

// The names of the views in a ledger's series: for database writes, and for queue messages.
inline constexpr const char* kWrites = "writes";
inline constexpr const char* kMessages = "messages";
// Returns the ledger views that a run's spec requests. A run without any has no ledger.
std::vector<std::string> ledgersOf(const api::ChaosExperimentSpec& spec);
// Returns the series of a ledger view, or null if the ledger has not reported that view yet.
const probe::Series* ledgerOf(const Seen& seen, const std::string& view);

// The parts of Seen that must be read in a run's current phase. The others may stay empty.
struct Needs {
    bool otherRuns = false;
    bool app = false;
    bool pods = false;
    bool capacity = false;  // fills Seen::budgets, Seen::desired and Seen::scaler
    bool nodes = false;
    std::vector<std::string> tenantsOf;  // the nodes whose pods must be listed
    bool operators = false;
    bool probe = false;
    bool step = false;
    bool ledger = false;
    bool policy = false;
    bool series = false;
    bool tail = false;
    bool stepTail = false;
    bool cpu = false;
    bool injectorLogs = false;
    bool maker = false;
    bool twin = false;
};

}  // namespace chaos::run
