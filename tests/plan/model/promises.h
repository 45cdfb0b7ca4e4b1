// The invariants of a ModelCluster, checked after every step and once it has settled. A violation
// throws from the step. The checks read only objects and pods, never the planner's decisions.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "plan/model/model_cluster.h"

namespace model_test {

namespace rule {
inline constexpr const char* kServes = "a Service keeps ready pods";
inline constexpr const char* kMaintenance = "maintenance lets no visitor in";
inline constexpr const char* kData = "data and servers stay while they are needed";
inline constexpr const char* kRelease = "a release waits for its migration and canary";
inline constexpr const char* kRecreate = "with Recreate, no two releases run together";
inline constexpr const char* kReady = "Ready means that the generation serves";
inline constexpr const char* kRest = "at rest it is Ready or names a remedy, and writes nothing";
inline constexpr const char* kServed = "at rest and Ready, the last release is recorded as served";
inline constexpr const char* kStalled =
    "a generation that becomes Ready by itself was never Stalled";
inline constexpr const char* kFresh = "it ends like a fresh application";
inline constexpr const char* kUndo = "undoing a broken edit ends Ready";
inline constexpr const char* kAccepted = "the API server accepts every write";
}  // namespace rule

struct Violation : std::runtime_error {
    Violation(std::string broken, const std::string& detail)
        : std::runtime_error(broken + ": " + detail), rule(std::move(broken)) {}
    std::string rule;
};

class Promises {
  public:
    // Installs the checks as hooks of the cluster.
    explicit Promises(ModelCluster& cluster);
    Promises(const Promises&) = delete;
    Promises& operator=(const Promises&) = delete;

    void noteEdit();
    void noteFailedPods() { since_.podsFailed = true; }
    // Somebody else has changed pod templates, so Ready has to be reached again.
    void noteForeignEdit() { readyGeneration_ = 0; }
    // Records that the cluster has settled, so earlier specs no longer excuse any violation.
    void noteRest();

  private:
    // What was asked for or has happened since the cluster was last at rest.
    struct SinceRest {
        bool podsFailed = false;
        bool webHadNoPod = false;
        bool maintenance = false;
        bool recreate = false;
        bool rollingUpdate = false;  // Requested by an edit, not by the settled spec.
        bool mayDeleteVolumes = false;
        bool mayDeleteRedisVolumes = false;
        std::set<std::string> stoppable;  // workloads that may be without a pod
    };

    // The steps that a release must pass before any web pod runs it.
    struct Holds {
        bool migration = false;
        bool canary = false;
    };

    Holds holdsOfSpec() const;
    Holds holdsOfRelease();
    std::string storedRelease() const;
    void noteSingleMembers();
    void checkPods();
    void checkServices();
    void checkVisitors();
    void checkData();
    void checkBindings();
    void checkOverlap() const;
    void checkReleases();
    void checkReady();
    void checkStalled();
    std::vector<const Stored*> podsBehind(const std::string& service) const;
    void follow(const std::string& service, std::set<std::string>& ends) const;
    std::set<std::string> endsOfVisitors() const;
    std::string processOf(const base::Json& pod) const;

    ModelCluster& cluster_;
    SinceRest since_;
    std::set<std::string> servicesWithoutMembers_;
    std::string storedRelease_;
    std::optional<Holds> holdsAtCrash_;  // Set from storing a release until a plan completes.
    std::map<std::string, std::set<std::string>> served_;  // by Service: the workloads behind it
    bool visitorsWereServed_ = false;
    bool webWasReady_ = false;
    bool closed_ = false;
    std::set<std::string> claims_;
    std::set<std::string> secrets_;
    std::set<std::string> bindingVariables_{"SERVICE_BINDING_ROOT", kForeignVariable};
    std::map<std::string, std::string> processes_;  // by workload
    std::set<std::string> releasedProcesses_;       // The processes that web pods have run.
    std::set<std::string> testedProcesses_;
    std::set<std::string> migrations_;  // The migrations that have completed.
    std::string stalledMessage_;        // The Stalled message seen since the last edit.
    int64_t readyGeneration_ = 0;
    bool readyWithDroppedParts_ = false;
    std::map<std::string, std::string> readyRevisions_;  // by workload
};

// The differences between the objects of two clusters, apart from the named exceptions.
std::vector<std::string> differencesBetween(const ModelCluster& walked, const ModelCluster& fresh);

}  // namespace model_test
