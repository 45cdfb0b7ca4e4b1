#include "plan/model/promises.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/object.h"
#include "api/pod.h"
#include "plan/common/annotations.h"
#include "plan/release/stored.h"
#include "plan/tier.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

// Where a visitor's request can end.
constexpr const char* kAtWebPod = "a web pod";
constexpr const char* kAtPage = "the maintenance page";

bool runsUsersProgram(const Stored& stored) {
    const auto tier = stored.tier();
    return tier == "web" || tier == "canary" || tier == "workers" || tier == "jobs";
}

const Json& templateOfWorkload(const Stored& workload) {
    const auto* pod = base::at(workload.object, "/spec/jobTemplate/spec/template");
    return pod == nullptr ? workload.object.at("spec").at("template") : *pod;
}

std::string migrationKey(const Json& image, const Json& command, const Json& arguments) {
    return base::dumpJson(Json::array({image, command, arguments}));
}

// Empty: the Secret is no binding. The bucket's has URLs in place of a host.
std::string serviceBoundBy(const Json& secret) {
    if (base::viewAt(secret, "/stringData/type") == "s3") {
        return "shop-bucket";
    }
    const auto host = textAt(secret, "/stringData/host");
    return host.substr(0, host.find('.'));
}

// In an HAProxy configuration: "_http._tcp.shop-web.ns.svc".
std::vector<std::string> webServicesIn(const std::string& config) {
    const std::string before = "_tcp.";
    std::vector<std::string> out;
    for (auto at = config.find(before + "shop-web"); at != std::string::npos;
         at = config.find(before + "shop-web", at + 1)) {
        const auto begin = at + before.size();
        out.push_back(config.substr(begin, config.find('.', begin) - begin));
    }
    return out;
}

}  // namespace

Promises::Promises(ModelCluster& cluster) : cluster_(cluster) {
    cluster.afterPodsChange = [this] { checkPods(); };
    cluster.afterEachPlan = [this] {
        if (!cluster_.refusal().empty()) {
            throw Violation(rule::kAccepted, cluster_.refusal());
        }
        checkPods();
        checkReleases();
        checkReady();
        checkStalled();
    };
    noteEdit();
}

std::string Promises::storedRelease() const {
    const auto* store = cluster_.find(plan::kReleaseStoreKind, "shop-release");
    auto spec = base::parseJson(
        store == nullptr ? "" : plan::annotationOf(store->object, plan::kServingAnnotation));
    if (!spec) {
        return "";
    }
    (*spec)["spec"].erase("database");  // it follows the present spec
    return base::dumpJson(*spec);
}

void Promises::noteEdit() {
    const auto& app = cluster_.app();
    closed_ = closed_ && app.maintenance.enabled;
    stalledMessage_.clear();
    // The page was all that visitors have ever got.
    since_.podsFailed =
        since_.podsFailed || (since_.maintenance && !app.maintenance.enabled && !webWasReady_);
    since_.maintenance = since_.maintenance || app.maintenance.enabled;
    since_.mayDeleteVolumes =
        since_.mayDeleteVolumes || app.deletionPolicy == api::DeletionPolicy::Delete;
    since_.mayDeleteRedisVolumes =
        since_.mayDeleteRedisVolumes || (app.cache && !app.cache->highlyAvailable);
    since_.recreate = since_.recreate || app.web.recreates;
    since_.rollingUpdate = since_.rollingUpdate || !app.web.recreates;
    if (app.web.leastReplicas() == 0 || app.web.recreates) {
        since_.stoppable.insert("web");
    }
    for (const auto& worker : app.workers) {
        if (worker.singleton || worker.fixedReplicas().value_or(0) == 0 ||
            (app.maintenance.enabled && !worker.http)) {
            since_.stoppable.insert("Deployment/shop-worker-" + worker.name);
        }
    }
    for (const auto& tier : plan::tiers()) {
        if (tier.bindings == nullptr || !tier.wanted(app)) {
            continue;
        }
        for (const auto& binding : tier.bindings(app)) {
            for (const auto* list :
                 {&binding.environment, &binding.values, &binding.directEnvironment}) {
                for (const auto& variable : *list) {
                    bindingVariables_.insert(variable.first);
                }
            }
        }
    }
}

void Promises::noteSingleMembers() {
    for (const auto& [name, members] : cluster_.all("StatefulSet")) {
        if (base::intAt(members.object, "/spec/replicas") == 1) {
            since_.stoppable.insert("StatefulSet/" + name);
        }
    }
}

void Promises::noteRest() {
    since_ = {};
    noteSingleMembers();
    noteEdit();
    since_.rollingUpdate = false;
}

// Terminating pods count. A worker may have an image of its own.
void Promises::checkOverlap() const {
    if (since_.rollingUpdate || !since_.recreate) {
        return;
    }
    std::set<std::string> images;
    std::set<std::string> webProcesses;
    for (const auto& [name, pod] : cluster_.all("Pod")) {
        const auto image = textAt(api::mainContainer(pod.object), "/image");
        if ((pod.state != PodState::Ready && pod.state != PodState::Unready) ||
            !(runsUsersProgram(pod) || pod.tier() == "migration")) {
            continue;
        }
        if (pod.tier() != "workers" || image.starts_with("shop:")) {
            images.insert(image);
        }
        if (pod.tier() == "web") {
            webProcesses.insert(processOf(pod.object));
        }
    }
    for (const auto* running : {&images, &webProcesses}) {
        if (running->size() > 1) {
            throw Violation(rule::kRecreate, *running->begin() + " and " + *running->rbegin());
        }
    }
}

void Promises::checkPods() {
    bool webIsReady = false;
    for (const auto& [name, pod] : cluster_.all("Pod")) {
        const auto tier = pod.tier();
        webIsReady = webIsReady || (tier == "web" && pod.isReady());
        if (tier == "canary" && pod.isReady()) {
            testedProcesses_.insert(processOf(pod.object));
        } else if (tier == "migration" && pod.state == PodState::Succeeded) {
            const auto& task = api::mainContainer(pod.object);
            migrations_.insert(migrationKey(task["image"], base::arrayAt(task, "/command"),
                                            base::arrayAt(task, "/args")));
        }
    }
    webWasReady_ = webWasReady_ || webIsReady;
    since_.webHadNoPod = since_.webHadNoPod || !webIsReady;
    noteSingleMembers();
    checkServices();
    checkVisitors();
    checkData();
    checkOverlap();
}

std::vector<const Stored*> Promises::podsBehind(const std::string& service) const {
    const auto* found = cluster_.find("Service", service);
    const auto* selector = found == nullptr ? nullptr : base::at(found->object, "/spec/selector");
    std::vector<const Stored*> out;
    if (selector == nullptr) {
        return out;
    }
    const auto wanted = selector->get<std::map<std::string, std::string>>();
    for (const auto& [name, pod] : cluster_.all("Pod")) {
        if (pod.isReady() && std::ranges::includes(pod.labels, wanted)) {
            out.push_back(&pod);
        }
    }
    return out;
}

// The named interruptions are zero web pods or workers, a singleton, and a set of one member.
void Promises::checkServices() {
    std::map<std::string, std::set<std::string>> served;
    for (const auto& [name, service] : cluster_.all("Service")) {
        // Load balancers and members find single pods through headless Services.
        if (base::viewAt(service.object, "/spec/clusterIP") == "None") {
            continue;
        }
        auto& workloads = served[name];
        for (const auto* pod : podsBehind(name)) {
            workloads.insert(pod->tier() == "web" ? "web" : pod->workload);
        }
        const auto& before = served_[name];
        // The model's proxies are ready even before the first web pod is.
        const bool isIdleEntry = (name == "shop" || name == "shop-origin") &&
                                 (since_.stoppable.contains("web") || !visitorsWereServed_);
        const bool isInterrupted =
            since_.recreate && std::ranges::all_of(before, [](const std::string& workload) {
                return workload.starts_with("Deployment/shop-worker-");
            });
        if (workloads.empty() && !since_.podsFailed && !isIdleEntry && !isInterrupted &&
            !std::ranges::includes(since_.stoppable, before)) {
            throw Violation(rule::kServes,
                            "Service " + name + " has none, and had those of " + *before.begin());
        }
    }
    served_ = std::move(served);
}

void Promises::follow(const std::string& service, std::set<std::string>& ends) const {
    std::set<std::string> revisions;
    for (const auto* pod : podsBehind(service)) {
        if (!revisions.insert(pod->revision).second) {
            continue;
        }
        std::set<std::string> further;
        if (pod->tier() == "cdn") {
            follow("shop-origin", further);
        } else if (pod->tier() != "loadBalancer") {
            further.insert(kAtWebPod);
        } else if (!plan::annotationOf(pod->object, "scalableapp.dev/maintenance.html").empty()) {
            further.insert(kAtPage);
        } else {
            const auto config = plan::annotationOf(pod->object, "scalableapp.dev/haproxy.cfg");
            for (const auto& name : webServicesIn(config)) {
                follow(name, further);
            }
        }
        if (further.empty()) {
            further.insert("a dead end at " + pod->workload);
        }
        ends.merge(further);
    }
}

std::set<std::string> Promises::endsOfVisitors() const {
    std::set<std::string> out;
    follow("shop", out);
    return out;
}

void Promises::checkVisitors() {
    auto ends = endsOfVisitors();
    closed_ = closed_ || cluster_.isTrue("InMaintenance");
    if (closed_ && ends.contains(kAtWebPod)) {
        throw Violation(rule::kMaintenance, "a path leads to a web pod");
    }
    const bool answered = ends.erase(kAtWebPod) + ends.erase(kAtPage) > 0 && ends.empty();
    if (std::exchange(visitorsWereServed_, answered) && !answered && !since_.podsFailed &&
        !since_.stoppable.contains("web")) {
        throw Violation(rule::kServes,
                        "visitors reach " + (ends.empty() ? "no pod" : *ends.begin()));
    }
}

void Promises::checkData() {
    for (const auto& name : std::exchange(claims_, {})) {
        const bool ofRedis =
            name.starts_with("data-shop-redis") || name.starts_with("data-shop-sessions");
        const bool asked = since_.mayDeleteVolumes ||
                           (since_.mayDeleteRedisVolumes && ofRedis && !name.ends_with("-0"));
        if (cluster_.find("PersistentVolumeClaim", name) == nullptr && !asked) {
            throw Violation(rule::kData, "PVC " + name + " was deleted");
        }
    }
    for (const auto& claim : cluster_.all("PersistentVolumeClaim")) {
        claims_.insert(claim.first);
    }
    for (const auto& secret : cluster_.secrets()) {
        secrets_.insert(secret.first);
    }
    if (secrets_.size() != cluster_.secrets().size()) {
        throw Violation(rule::kData, "a Secret was deleted");
    }
    checkBindings();
}

void Promises::checkBindings() {
    // Redis gets its Services one plan before its members. Until then, a removal takes nothing away.
    for (const std::string set : {"shop-redis", "shop-sessions"}) {
        if (cluster_.find("StatefulSet", set) != nullptr) {
            servicesWithoutMembers_.erase(set + "-rw");
        } else if (cluster_.find("Service", set + "-rw") != nullptr) {
            servicesWithoutMembers_.insert(set + "-rw");
        }
    }
    std::set<std::string> revisions;
    for (const auto& [name, pod] : cluster_.all("Pod")) {
        if (!pod.isReady() || !(runsUsersProgram(pod) || pod.tier() == "migration") ||
            !revisions.insert(pod.revision).second) {
            continue;
        }
        for (const auto& secret : secretsInEnvironmentOf(pod.object)) {
            const auto made = cluster_.secrets().find(secret);
            const auto service =
                made == cluster_.secrets().end() ? "" : serviceBoundBy(made->second);
            if (!service.empty() && cluster_.find("Service", service) == nullptr &&
                !servicesWithoutMembers_.contains(service)) {
                throw Violation(rule::kData, "a pod of " + pod.workload + " is bound to " +
                                                 service + ", which does not exist");
            }
        }
    }
}

// What the manual says that a canary tests. The variables of bindings follow their tiers.
std::string Promises::processOf(const Json& pod) const {
    const auto& container = api::mainContainer(pod);
    auto out = Json::array({container["image"]});
    for (const char* list : {"/command", "/args", "/envFrom"}) {
        out.push_back(base::arrayAt(container, list));
    }
    std::ranges::copy_if(base::arrayAt(container, "/env"), std::back_inserter(out),
                         [&](const Json& variable) {
                             return !bindingVariables_.contains(textAt(variable, "/name"));
                         });
    return base::dumpJson(out);
}

// The exceptions are those of docs/releases.md.
Promises::Holds Promises::holdsOfSpec() const {
    const auto& app = cluster_.app();
    return {.migration =
                app.migration && !migrations_.contains(migrationKey(
                                     app.web.image, app.migration->command, app.migration->args)),
            .canary = app.web.canary && !releasedProcesses_.empty() && !since_.webHadNoPod &&
                      !since_.maintenance};
}

// A release that was stored just before a crash waits for nothing that a later edit adds.
Promises::Holds Promises::holdsOfRelease() {
    const auto now = holdsOfSpec();
    if (const auto stored = storedRelease(); stored != std::exchange(storedRelease_, stored)) {
        holdsAtCrash_ = now;
    }
    const auto then = holdsAtCrash_.value_or(now);
    if (!cluster_.crashedInLastPlan()) {
        holdsAtCrash_.reset();
    }
    return {.migration = now.migration && then.migration, .canary = now.canary && then.canary};
}

void Promises::checkReleases() {
    const auto holds = holdsOfRelease();
    const auto before = std::exchange(processes_, {});
    for (const char* kind : {"Deployment", "CronJob"}) {
        for (const auto& [name, workload] : cluster_.all(kind)) {
            if (!runsUsersProgram(workload)) {
                continue;
            }
            const auto process = processes_[name] = processOf(templateOfWorkload(workload));
            const auto earlier = before.find(name);
            const bool isWeb = workload.tier() == "web";
            // A new zone gets the release that serves, and so does one that was on its way out.
            if (isWeb && std::ranges::any_of(before, [&](const auto& other) {
                    return other.first.starts_with("shop-web") && other.second == process;
                })) {
                continue;
            }
            if (earlier == before.end() ? isWeb && releasedProcesses_.contains(process)
                                        : earlier->second == process) {
                continue;
            }
            if (holds.migration && workload.tier() != "canary" &&
                (isWeb || earlier != before.end())) {
                throw Violation(rule::kRelease, name + " got " + process + " before the migration");
            }
            if (isWeb && releasedProcesses_.insert(process).second && holds.canary &&
                !testedProcesses_.contains(process)) {
                throw Violation(rule::kRelease, "no canary has run " + process);
            }
        }
    }
}

// Nobody helps in a walk, except by the next edit.
void Promises::checkStalled() {
    if (cluster_.isTrue("Stalled")) {
        const auto* stalled = api::findCondition(cluster_.app().status.conditions, "Stalled");
        stalledMessage_ = stalled->reason + ": " + stalled->message;
    } else if (cluster_.isReady() && !stalledMessage_.empty()) {
        throw Violation(rule::kStalled, stalledMessage_);
    }
}

void Promises::checkReady() {
    const auto& app = cluster_.app();
    std::map<std::string, std::string> revisions;
    for (const char* kind : {"Deployment", "StatefulSet"}) {
        for (const auto& [name, workload] : cluster_.all(kind)) {
            revisions[kind + ("/" + name)] = workload.revision;
        }
    }
    if (readyGeneration_ == app.generation) {
        for (const auto& [workload, revision] : revisions) {
            // Proxies and servers forget a dropped tier or worker only when it goes.
            const bool mayChange =
                readyWithDroppedParts_ && !workload.starts_with("Deployment/shop-w");
            if (readyRevisions_[workload] != revision && !mayChange) {
                throw Violation(rule::kReady, workload + " was changed after Ready");
            }
        }
    }
    if (!cluster_.isReady() || since_.podsFailed || readyGeneration_ == app.generation) {
        return;
    }
    readyGeneration_ = app.generation;
    readyRevisions_ = revisions;
    std::string removals;
    for (const auto& warning : base::arrayAt(cluster_.status(), "/warnings")) {
        removals +=
            base::viewAt(warning, "/reason") == "RemovalPending" ? textAt(warning, "/message") : "";
    }
    readyWithDroppedParts_ = !removals.empty();
    for (const auto& [name, pod] : cluster_.all("Pod")) {
        const auto asked = revisions.find(pod.workload);
        // A new proxy becomes ready only once it reaches a web pod.
        const bool awaitsWebPods =
            app.web.leastReplicas() == 0 && (pod.tier() == "loadBalancer" || pod.tier() == "cdn");
        const auto workload = pod.workload.substr(pod.workload.find('/') + 1);
        const bool isDropped = removals.find(" " + workload + " -n ") != std::string::npos;
        if (pod.isReady() && asked != revisions.end() && asked->second != pod.revision &&
            pod.tier() != "backup" && !awaitsWebPods && !isDropped) {
            throw Violation(rule::kReady, "a pod of " + pod.workload + " is outdated");
        }
    }
    const std::set<std::string> expected{app.maintenance.enabled ? kAtPage : kAtWebPod};
    if (app.web.leastReplicas() > 0 && endsOfVisitors() != expected) {
        throw Violation(rule::kReady, "not every visitor reaches " + *expected.begin());
    }
}

}  // namespace model_test
