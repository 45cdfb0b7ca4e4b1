// A model of a cluster whose controllers and servers act in small steps. The operator sees each
// kind of object with a delay. README.md lists what the model leaves out.
//
//   ModelCluster cluster(R"({"web": {"image": "shop:1"}, "database": {"replicas": 0}})");
//   cluster.settle();
//   cluster.edit(R"({"web": {"image": "shop:2"}})");
//   while (cluster.stepAtRandom(random)) {}
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "plan/plan.h"

namespace model_test {

// A container with this image never starts, and a Job with this argument fails.
inline constexpr const char* kBrokenImage = "broken:1";
inline constexpr const char* kFailingArgument = "--fail";
inline constexpr const char* kCrashingImage = "crashing:1";
// A variable that a user adds to a Deployment. The operator's apply keeps it.
inline constexpr const char* kForeignVariable = "ADDED_BY_HAND";

enum class PodState { Pending, Unready, Ready, NoImage, NoSecret, Crashing, Succeeded, Failed };

// Conditions that slow a change down without making it fail.
struct Obstacles {
    std::chrono::seconds podStart{0};
    std::chrono::seconds migration{0};
    // Each Deployment of web pods has room for one further pod, and a terminating pod fills it.
    bool tightQuota = false;
};

// An object of the API server. The other members repeat what controllers look up most often.
struct Stored {
    base::Json object = base::Json::object();
    std::map<std::string, std::string> labels = {};
    std::string workload = {};  // The workload of a pod or ReplicaSet: "Deployment/shop-web".
    std::string revision = {};  // A hash of the object's pod template.
    PodState state = PodState::Pending;
    bool terminating = false;
    std::map<std::string, std::string> patchedAnnotations = {};  // These survive an apply.
    int64_t version = 0;
    base::WallTime stateSince = {};  // When a pod entered its state.
    std::string refusedSince = {};   // Since when the quota blocks a Deployment's next pod.
    bool isHandMade = false;         // Added by a test; controllers and kubelets ignore it.

    bool isReady() const { return state == PodState::Ready && !terminating; }
    std::string name() const { return base::textAt(object, "/metadata/name"); }
    std::string tier() const;
    // Whether a pod's tier or workload name is in `groups`.
    bool isInAnyOf(const std::set<std::string>& groups) const;
};

using StoredByName = std::map<std::string, Stored>;

class ModelCluster {
  public:
    explicit ModelCluster(const std::string& spec);
    // Creates a cluster without an application, for use with follow().
    ModelCluster() = default;

    // ---- Changes and failures

    void edit(const std::string& patch);
    void replaceSpec(const base::Json& spec);
    // Restarts a Deployment as the plugin does. The operator sees the change at once.
    void restart(const std::string& deployment);
    // Adds kForeignVariable to each web and worker Deployment, as `kubectl set env` does.
    void addForeignVariable();
    // Crashes the operator after `writes` writes of its next reconcile. It loses its poll results.
    void crashOperatorAfter(int writes);
    void loseStatus();
    // Adds a Secret that the user has to create, although it is named after the application.
    void addSecret(const std::string& name) { secrets_.try_emplace(name); }
    // Makes the pods of a group (a tier or a workload name) unready until mendPods().
    void breakPods(const std::string& group) { broken_.insert(group); }
    // Keeps the group's new pods from becoming ready, so a rollout stalls and a Job keeps running.
    void holdNewPods(const std::string& group) { held_.insert(group); }
    void mendPods(const std::string& group);
    // Makes the group's servers stop answering polls.
    void silence(const std::string& group) { silent_.insert(group); }

    // ---- Steps. Each returns false once nothing is left to do.

    bool stepAtRandom(std::mt19937& random);
    // Steps about two thirds of the actors that have work, in random order.
    bool stepMost(std::mt19937& random);
    bool stepEverything();
    // Lets the operator act only when all other actors are idle, because planning is slow.
    bool stepWithFewPlans();
    void settle();
    // Advances time and reconciles. Returns false if nothing was written and the status is
    // unchanged.
    bool reconcileAfter(std::chrono::milliseconds time);
    // Returns the time until `obstacles` stop delaying the next pod, or nothing if no pod waits.
    std::optional<std::chrono::milliseconds> timeUntilNextPod() const;

    // Carries out `planned`, which a test has made from `seen` in the operator's place. It first
    // adopts the clock of `seen` and the test's changes to its objects. Each pod then takes one
    // step, controllers and servers do all that they can, and `seen` gets the result.
    bool follow(const api::ScalableApp& app, const plan::Plan& planned, plan::Observed& seen);

    // ---- State

    const api::ScalableApp& app() const { return app_; }
    const base::Json& status() const { return status_; }
    const plan::Plan& lastPlan() const { return lastPlan_; }
    bool crashedInLastPlan() const { return crashedInLastPlan_; }
    bool isReady() const { return isTrue("Ready"); }
    // Whether the condition is True for the current generation.
    bool isTrue(const std::string& condition) const;
    plan::Observed observe() const;
    const StoredByName& all(const std::string& kind) const;
    const Stored* find(const std::string& kind, const std::string& name) const;
    const std::map<std::string, StoredByName>& objects() const { return real_; }
    const std::map<std::string, base::Json>& secrets() const { return secrets_; }
    // Returns the Patroni settings that are in effect.
    const base::Json& databaseSettings() const { return settings_; }
    // Returns the first write that an API server would have rejected; empty if there was none.
    const std::string& refusal() const { return refusal_; }
    // Returns the ReplicaSets of the web and worker pods, with " unready" added for an unready pod.
    std::vector<std::string> runningTemplates() const;

    // If true, autoscalers keep any count within their bounds. If false, they scale to the minimum.
    bool loadNeedsEveryPod = false;
    // If true, the load balancers report that they serve the interruption page.
    bool balancersSendPage = false;
    Obstacles obstacles;
    std::function<void()> afterEachPlan = [] {};
    std::function<void()> afterPodsChange = [] {};
    // A hook that alters each plan, to simulate a bug in the planner.
    std::function<void(plan::Plan&)> distortPlan = [](plan::Plan&) {};

  private:
    using Actor = std::function<bool()>;

    // model_cluster.cpp: the operator and the API server
    std::vector<Actor> actors();
    bool act(const Actor& actor);
    bool reconcile();
    plan::Plan planNow();
    bool carryOut(const plan::Plan& planned);
    void apply(const base::Json& intent);
    void patch(const plan::Patch& patch);
    void remove(const std::string& kind, const std::string& name);
    void setStatus(const base::Json& status);
    bool see(const std::string& kind);
    Stored* lookUp(const std::string& kind, const std::string& name);
    Stored& create(base::Json object);
    bool set(Stored& stored, const std::string& pointer, const base::Json& value);
    void touch(Stored& stored);
    void erase(const std::string& kind, const std::string& name);

    // lockstep.cpp: follow()
    void adoptObjects(const std::vector<base::Json>& children);
    void adopt(Stored& stored, const base::Json& object);
    void runUntilPodsAreAwaited();
    void showObjects(std::vector<base::Json>& children, int64_t shownVersion) const;
    void showAnswers(plan::Observed& seen);

    // controllers.cpp: Kubernetes
    void addKubelets(std::vector<Actor>& out);
    void addControllers(std::vector<Actor>& out);
    Stored& addChild(const Stored& owner, const std::string& kind, const std::string& name,
                     base::Json object);
    Stored& addPod(const Stored& owner, const Stored& workload, const std::string& name);
    std::vector<Stored*> podsOf(const Stored& workload);
    void terminate(Stored& pod);
    bool setState(Stored& pod, PodState state, const std::string& message = "");
    base::WallTime endOfWait(const Stored& pod) const;
    bool runPod(const std::string& name);
    bool quotaAdmitsPod(Stored& deployment);
    bool syncReplicaSet(Stored& deployment);
    bool syncPods(Stored& deployment);
    bool syncStatus(Stored& deployment);
    bool syncMembers(Stored& members);
    bool syncClaims(Stored& members);
    bool syncMemberStatus(Stored& members);
    bool syncJob(Stored& job);
    bool syncAutoscaler(Stored& autoscaler);
    bool syncAddress(Stored& entry);

    // servers.cpp: what runs in the pods, and a user
    void addServers(std::vector<Actor>& out);
    void addAnswers(plan::Observed& observed) const;
    std::optional<plan::PodAnswer> answer(const plan::PodRequest& poll, const Stored& pod) const;
    std::optional<plan::PodAnswer> answerAsBroker(const std::string& path) const;
    base::Json patroniCluster() const;
    base::Json sentinelView(const Stored& pod) const;
    base::Json canaryReport(const Stored& balancer) const;
    void obey(const plan::PodRequest& command);
    bool electPrimary();
    bool doDuties();
    bool promoteCanary();

    base::Json spec_ = base::Json::object();
    api::ScalableApp app_;
    base::Json status_ = base::Json::object();
    plan::Plan lastPlan_;
    base::WallTime now_{std::chrono::seconds(1'800'010'800)};  // 11:00, far from any schedule
    std::map<std::string, StoredByName> real_;                 // by kind
    std::map<std::string, StoredByName> seen_;
    std::set<std::string> unseenKinds_;
    std::map<std::string, base::Json> secrets_;
    std::string refusal_;
    std::set<std::string> broken_;  // This set and the next two hold groups of pods.
    std::set<std::string> held_;
    std::set<std::string> silent_;
    std::set<std::string> shownAnswers_;  // The poll IDs that follow() last put into `seen`.
    std::optional<int> writesUntilCrash_;
    bool crashedInLastPlan_ = false;
    bool hasJustStarted_ = false;
    bool hasNews_ = true;  // Something has changed since the operator's last plan.
    bool podsChanged_ = false;
    int64_t writes_ = 0;  // Counts all writes to objects and servers.
    int64_t created_ = 0;

    std::string primary_;
    base::Json settings_;  // Patroni's settings.
    base::Json tags_ = {{"guard", {{"step", "Disarmed"}}}};
    std::map<std::string, base::Json> declared_;  // The objects declared in the brokers, by path.
};

// The names of the Secrets from which a pod gets variables.
std::set<std::string> secretsInEnvironmentOf(const base::Json& pod);

}  // namespace model_test
