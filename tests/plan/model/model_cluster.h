// A cluster whose controllers and servers act one small step at a time, and of which the operator
// sees each kind of object late. README.md says what it leaves out.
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
// Somebody adds it to a Deployment, and an apply keeps it.
inline constexpr const char* kForeignVariable = "ADDED_BY_HAND";

enum class PodState { Pending, Unready, Ready, NoImage, NoSecret, Crashing, Succeeded, Failed };

// What makes a change slow without making it fail.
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
    std::string workload = {};  // of a pod or a ReplicaSet: "Deployment/shop-web"
    std::string revision = {};  // a hash of the pod template that it has or was made from
    PodState state = PodState::Pending;
    bool terminating = false;
    std::map<std::string, std::string> patchedAnnotations = {};  // an apply keeps them
    int64_t version = 0;
    base::WallTime stateSince = {};  // of a pod
    std::string refusedSince = {};   // of a Deployment whose next pod exceeds the quota
    bool isHandMade = false;         // by a test: no controller or kubelet looks after it

    bool isReady() const { return state == PodState::Ready && !terminating; }
    std::string name() const { return base::textAt(object, "/metadata/name"); }
    std::string tier() const;
    // Of a pod: by its tier, or by the name of its workload.
    bool isInAnyOf(const std::set<std::string>& groups) const;
};

using StoredByName = std::map<std::string, Stored>;

class ModelCluster {
  public:
    explicit ModelCluster(const std::string& spec);
    // Without an application, for follow().
    ModelCluster() = default;

    // ---- What happens to it

    void edit(const std::string& patch);
    void replaceSpec(const base::Json& spec);
    // As the plugin does it. The operator sees that Deployment at once.
    void restart(const std::string& deployment);
    // As `kubectl set env` does it, to each Deployment of web pods and workers.
    void addForeignVariable();
    // It dies in its next reconcile, after so many writes, and then starts without any answers.
    void crashOperatorAfter(int writes);
    void loseStatus();
    // One that a person has to make, although it is named after the application.
    void addSecret(const std::string& name) { secrets_.try_emplace(name); }
    // A group is a tier, or the name of a workload. Its pods are unready until they are mended.
    void breakPods(const std::string& group) { broken_.insert(group); }
    // Those that are ready stay so, and no other gets ready: a rollout stalls, and a Job runs on.
    void holdNewPods(const std::string& group) { held_.insert(group); }
    void mendPods(const std::string& group);
    // Its servers answer no poll from now on.
    void silence(const std::string& group) { silent_.insert(group); }

    // ---- Steps. Each returns false once nothing is left to do.

    bool stepAtRandom(std::mt19937& random);
    // About two in three of those that have something to do, in any order.
    bool stepMost(std::mt19937& random);
    bool stepEverything();
    // The operator acts only when nobody else does. Plans take most of the time.
    bool stepWithFewPlans();
    void settle();
    // Lets time pass, and reconciles. False: the operator wrote nothing, and its status is the same.
    bool reconcileAfter(std::chrono::milliseconds time);
    // Until the next pod has overcome `obstacles`; empty: none waits for time.
    std::optional<std::chrono::milliseconds> timeUntilNextPod() const;

    // For a test that stands in for the operator, and has made `planned` from `seen`. Takes over the
    // clock of `seen` and the test's changes to its objects, and carries the plan out. Each pod then
    // takes one step, controllers and servers do all that they can, and `seen` gets the result.
    bool follow(const api::ScalableApp& app, const plan::Plan& planned, plan::Observed& seen);

    // ---- What it is like

    const api::ScalableApp& app() const { return app_; }
    const base::Json& status() const { return status_; }
    const plan::Plan& lastPlan() const { return lastPlan_; }
    bool crashedInLastPlan() const { return crashedInLastPlan_; }
    bool isReady() const { return isTrue("Ready"); }
    // For the present generation.
    bool isTrue(const std::string& condition) const;
    plan::Observed observe() const;
    const StoredByName& all(const std::string& kind) const;
    const Stored* find(const std::string& kind, const std::string& name) const;
    const std::map<std::string, StoredByName>& objects() const { return real_; }
    const std::map<std::string, base::Json>& secrets() const { return secrets_; }
    // Patroni's, as they are in force.
    const base::Json& databaseSettings() const { return settings_; }
    // The first write that an API server would have refused. Empty: none.
    const std::string& refusal() const { return refusal_; }
    // The ReplicaSets that web pods and workers really have, with "unready" if one of the pods is.
    std::vector<std::string> runningTemplates() const;

    // Autoscalers keep any count within their bounds. Otherwise they ask for their minimum.
    bool loadNeedsEveryPod = false;
    // The load balancers report that they send the page of an interruption.
    bool balancersSendPage = false;
    Obstacles obstacles;
    std::function<void()> afterEachPlan = [] {};
    std::function<void()> afterPodsChange = [] {};
    // Stands for a fault in the planner.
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
    std::set<std::string> broken_;  // groups of pods, as the next two
    std::set<std::string> held_;
    std::set<std::string> silent_;
    std::set<std::string> shownAnswers_;  // the ids that follow() has last put into `seen`
    std::optional<int> writesUntilCrash_;
    bool crashedInLastPlan_ = false;
    bool hasJustStarted_ = false;
    bool hasNews_ = true;  // for the operator, since its last plan
    bool podsChanged_ = false;
    int64_t writes_ = 0;  // by anybody, to objects and servers
    int64_t created_ = 0;

    std::string primary_;
    base::Json settings_;  // Patroni's
    base::Json tags_ = {{"guard", {{"step", "Disarmed"}}}};
    std::map<std::string, base::Json> declared_;  // in the brokers, by path
};

// The names of the Secrets from which a pod gets variables.
std::set<std::string> secretsInEnvironmentOf(const base::Json& pod);

}  // namespace model_test
