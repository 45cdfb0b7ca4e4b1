#include "plan/model/model_cluster.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "api/labels.h"
#include "api/object.h"
#include "plan/diff.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;

plan::Observed nothingObservedAt(base::WallTime now) {
    return {.children = {},
            .now = now,
            .environment = {.gatewayApi = true,
                            .gatewayClass = "model",
                            .tlsSecret = plan::Presence::There},
            .timeZones = {}};
}

// Empty: the API server accepts the change.
std::string changedImmutableField(const Json& before, const Json& after) {
    static const std::multimap<std::string, const char*> kImmutable{
        {"Deployment", "/spec/selector"},
        {"StatefulSet", "/spec/selector"},
        {"StatefulSet", "/spec/serviceName"},
        {"StatefulSet", "/spec/volumeClaimTemplates"},
        {"Job", "/spec/template"},
        {"Service", "/spec/clusterIP"}};
    const auto [first, last] = kImmutable.equal_range(textAt(before, "/kind"));
    for (auto entry = first; entry != last; ++entry) {
        const auto& [kind, field] = *entry;
        const auto* one = base::at(before, field);
        const auto* other = base::at(after, field);
        if (one == nullptr || other == nullptr ? one != other : !base::sameJson(*one, *other)) {
            return kind + " " + textAt(before, "/metadata/name") + ": " + field + " is immutable";
        }
    }
    return "";
}

constexpr const char* kVariablesOfTemplate = "/spec/template/spec/containers/0/env";

Json foreignVariable() {
    return {{"name", kForeignVariable}, {"value", "1"}};
}

bool hasForeignVariable(const Json& workload) {
    return std::ranges::count(base::arrayAt(workload, kVariablesOfTemplate), foreignVariable()) > 0;
}

// An apply keeps the fields that others own.
Json afterApply(Json intent, const Json& present) {
    if (hasForeignVariable(present)) {
        intent[Json::json_pointer(kVariablesOfTemplate)].push_back(foreignVariable());
    }
    for (const char* kept :
         {"/metadata/uid", "/metadata/creationTimestamp", "/status",
          "/metadata/annotations/deployment.kubernetes.io~1revision",
          "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt",
          "/spec/replicas"}) {
        if (base::at(present, kept) != nullptr && base::at(intent, kept) == nullptr) {
            intent[Json::json_pointer(kept)] = *base::at(present, kept);
        }
    }
    // The operator suspends a job with a patch, which this annotation marks.
    if (base::at(present, "/metadata/annotations/scalableapp.dev~1maintenance") != nullptr) {
        intent["spec"].emplace("suspend", true);
    }
    intent["metadata"]["generation"] = base::intAt(present, "/metadata/generation").value_or(0) + 1;
    return intent;
}

// By the name, so that two clusters give a Service the same address.
std::string clusterIpOf(const std::string& service) {
    const size_t hash = std::hash<std::string>()(service);
    return "10.1." + std::to_string(hash % 251) + "." + std::to_string(hash / 251 % 251);
}

// They belong to another field manager than those of an apply.
void keepPatchedAnnotations(const plan::Patch& patch, Stored& stored) {
    for (const auto& operation : patch.operations) {
        const Json::json_pointer path(textAt(operation, "/path"));
        if (path.parent_pointer().to_string() != "/metadata/annotations") {
            continue;
        }
        if (operation["op"] == "remove") {
            stored.patchedAnnotations.erase(path.back());
        } else if (operation["op"] != "test") {
            stored.patchedAnnotations[path.back()] = textAt(operation, "/value");
        }
    }
}

}  // namespace

std::string Stored::tier() const {
    const auto found = labels.find(api::kTierLabel);
    return found == labels.end() ? "" : found->second;
}

bool Stored::isInAnyOf(const std::set<std::string>& groups) const {
    return !groups.empty() &&
           (groups.contains(tier()) || groups.contains(workload.substr(workload.find('/') + 1)));
}

std::set<std::string> secretsInEnvironmentOf(const Json& pod) {
    std::set<std::string> out;
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        for (const auto& variable : base::arrayAt(container, "/env")) {
            const auto* reference = base::at(variable, "/valueFrom/secretKeyRef");
            if (reference != nullptr && base::boolAt(*reference, "/optional") != true) {
                out.insert(textAt(*reference, "/name"));
            }
        }
    }
    return out;
}

ModelCluster::ModelCluster(const std::string& spec) {
    edit(spec);
}

void ModelCluster::edit(const std::string& patch) {
    auto spec = spec_;
    spec.merge_patch(base::parseJson(patch).value());
    replaceSpec(spec);
}

void ModelCluster::replaceSpec(const Json& spec) {
    const Json metadata{{"name", "shop"},
                        {"namespace", "ns"},
                        {"uid", "app-uid"},
                        {"generation", app_.generation + 1}};
    auto parsed = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                         {"kind", api::kKind},
                                         {"metadata", metadata},
                                         {"spec", spec},
                                         {"status", status_}});
    ASSERT_TRUE(parsed.ok()) << parsed.error().message;
    spec_ = spec;
    app_ = std::move(parsed).value();
    now_ += std::chrono::seconds(1);
    hasNews_ = true;
}

void ModelCluster::restart(const std::string& deployment) {
    set(real_["Deployment"].at(deployment),
        "/spec/template/metadata/annotations/kubectl.kubernetes.io~1restartedAt",
        std::to_string(++created_));
    see("Deployment");
}

void ModelCluster::addForeignVariable() {
    for (auto& [name, deployment] : real_["Deployment"]) {
        if (deployment.isInAnyOf({"web", "workers"}) && !hasForeignVariable(deployment.object)) {
            Json variables = base::arrayAt(deployment.object, kVariablesOfTemplate);
            variables.push_back(foreignVariable());
            set(deployment, kVariablesOfTemplate, variables);
        }
    }
    see("Deployment");
}

void ModelCluster::crashOperatorAfter(int writes) {
    writesUntilCrash_ = writes;
    hasNews_ = true;
}

void ModelCluster::loseStatus() {
    setStatus(Json::object());
}

void ModelCluster::mendPods(const std::string& group) {
    broken_.erase(group);
    held_.erase(group);
}

bool ModelCluster::isTrue(const std::string& condition) const {
    const auto* found = api::findCondition(app_.status.conditions, condition);
    return found != nullptr && found->status == api::kTrue &&
           found->observedGeneration == app_.generation;
}

plan::Observed ModelCluster::observe() const {
    auto out = nothingObservedAt(now_);
    for (const auto& [kind, objects] : seen_) {
        for (const auto& [name, stored] : objects) {
            out.children.push_back(stored.object);
        }
    }
    addAnswers(out);
    return out;
}

const StoredByName& ModelCluster::all(const std::string& kind) const {
    static const StoredByName kNone;
    const auto found = real_.find(kind);
    return found == real_.end() ? kNone : found->second;
}

const Stored* ModelCluster::find(const std::string& kind, const std::string& name) const {
    const auto& objects = all(kind);
    const auto found = objects.find(name);
    return found == objects.end() ? nullptr : &found->second;
}

std::vector<std::string> ModelCluster::runningTemplates() const {
    std::set<std::string> out;
    for (const auto& [name, pod] : all("Pod")) {
        if (!pod.terminating && (pod.tier() == "web" || pod.tier() == "workers")) {
            out.insert(std::string(api::controllerOf(pod.object).name) +
                       (pod.isReady() ? "" : " unready"));
        }
    }
    return {out.begin(), out.end()};
}

// ---- The operator

// The objects are lent to the planner, because copying them would take longer than the plan.
plan::Plan ModelCluster::planNow() {
    auto observed = nothingObservedAt(now_);
    for (auto& [kind, objects] : seen_) {
        for (auto& [name, stored] : objects) {
            observed.children.push_back(std::move(stored.object));
        }
    }
    if (!hasJustStarted_) {
        addAnswers(observed);
    }
    auto out = plan::planApp(app_, observed);
    auto lent = observed.children.begin();
    for (auto& [kind, objects] : seen_) {
        for (auto& [name, stored] : objects) {
            stored.object = std::move(*lent++);
        }
    }
    return out;
}

bool ModelCluster::reconcile() {
    if (!hasNews_) {
        return false;
    }
    lastPlan_ = planNow();
    distortPlan(lastPlan_);
    hasNews_ = std::exchange(hasJustStarted_, false);  // the answers arrive
    const auto unseen = std::exchange(unseenKinds_, {});
    crashedInLastPlan_ = !carryOut(lastPlan_) || writesUntilCrash_.has_value();
    if (!crashedInLastPlan_) {
        setStatus(lastPlan_.status);
    } else {
        writesUntilCrash_.reset();
        hasJustStarted_ = hasNews_ = true;
        unseenKinds_.insert(unseen.begin(), unseen.end());
    }
    // The operator waits until its caches have its own writes.
    for (const auto& kind : std::set(unseenKinds_)) {
        see(kind);
    }
    unseenKinds_.insert(unseen.begin(), unseen.end());
    afterEachPlan();
    return true;
}

// In the order of reconcile/apply.cpp. False: the operator has crashed.
bool ModelCluster::carryOut(const plan::Plan& planned) {
    const int64_t before = writes_;
    const auto each = [&](const auto& items, const auto& write) {
        return std::ranges::all_of(items, [&](const auto& item) {
            const bool alive = !writesUntilCrash_ || writes_ - before < *writesUntilCrash_;
            if (alive) {
                write(item);
            }
            return alive;
        });
    };
    const auto makeSecret = [&](const plan::SecretIntent& secret) {
        const auto name = textAt(secret.object, "/metadata/name");
        writes_ += secrets_.try_emplace(name, secret.object).second ? 1 : 0;
    };
    const auto annotate = [&](const plan::AnnotationPatch& note) {
        if (auto* stored = lookUp(note.kind, note.name)) {
            stored->patchedAnnotations[note.annotation] = note.value;
            stored->object["metadata"]["annotations"][note.annotation] = note.value;
            touch(*stored);
        }
    };
    const auto removeOne = [&](const plan::Removal& removal) {
        const auto* stored = find(removal.kind, removal.name);
        if (stored != nullptr && textAt(stored->object, "/metadata/uid") == removal.uid) {
            for (auto* pod : removal.leavesPods ? podsOf(*stored) : std::vector<Stored*>()) {
                set(*pod, "/metadata/ownerReferences", Json::array());
            }
            remove(removal.kind, removal.name);
        } else if (removal.kind == "Secret") {
            secrets_.erase(removal.name);
        }
    };
    const auto patchMetadata = [&](const plan::MetadataPatch& patch) {
        auto* stored = lookUp(patch.kind, patch.name);
        if (stored != nullptr && stored->object["metadata"]["uid"] == patch.metadata.at("uid")) {
            stored->object["metadata"].merge_patch(patch.metadata);
            touch(*stored);
        }
    };
    const auto scaleOne = [&](const plan::Scale& scale) {
        set(real_[scale.kind].at(scale.name), "/spec/replicas", scale.replicas);
    };
    return each(planned.secrets, makeSecret) &&
           each(planned.intents, [&](const plan::Intent& one) { apply(one.object); }) &&
           each(planned.annotations, annotate) && each(planned.removals, removeOne) &&
           each(planned.scales, scaleOne) &&
           each(planned.patches, [&](const plan::Patch& one) { patch(one); }) &&
           each(planned.metadata, patchMetadata) &&
           each(planned.commands, [&](const plan::PodRequest& one) { obey(one); });
}

void ModelCluster::setStatus(const Json& status) {
    if (status_ != status) {
        status_ = status;
        app_.remember(status_);
        app_.status.conditions = api::fromJson<api::StatusConditions>(status_).conditions;
        hasNews_ = true;
    }
}

bool ModelCluster::see(const std::string& kind) {
    if (unseenKinds_.erase(kind) == 0) {
        return false;
    }
    auto& seen = seen_[kind];
    const auto& real = real_[kind];
    bool changed = std::erase_if(seen, [&](const auto& one) { return !real.contains(one.first); });
    for (const auto& [name, stored] : real) {
        if (auto& copy = seen[name]; copy.version != stored.version) {
            copy.object = stored.object;
            copy.version = stored.version;
            changed = true;
        }
    }
    hasNews_ = hasNews_ || changed;
    return changed;
}

// ---- The API server

Stored* ModelCluster::lookUp(const std::string& kind, const std::string& name) {
    auto& objects = real_[kind];
    const auto found = objects.find(name);
    return found == objects.end() ? nullptr : &found->second;
}

void ModelCluster::touch(Stored& stored) {
    const auto kind = textAt(stored.object, "/kind");
    stored.version = ++writes_;
    unseenKinds_.insert(kind);
    podsChanged_ = podsChanged_ || kind == "Pod";
    stored.labels.clear();
    if (const auto* labels = base::at(stored.object, "/metadata/labels")) {
        labels->get_to(stored.labels);
    }
}

Stored& ModelCluster::create(Json object) {
    object["metadata"]["uid"] = std::to_string(++created_);
    object["metadata"]["generation"] = 1;
    if (base::viewAt(object, "/kind") == "Deployment") {
        object["spec"].emplace("replicas", 1);
    }
    object["metadata"]["creationTimestamp"] = base::formatTime(now_);
    auto& stored = real_[textAt(object, "/kind")][textAt(object, "/metadata/name")];
    stored.object = std::move(object);
    touch(stored);
    return stored;
}

// False: it had that value already.
bool ModelCluster::set(Stored& stored, const std::string& pointer, const Json& value) {
    if (const auto* before = base::at(stored.object, pointer);
        before != nullptr && *before == value) {
        return false;
    }
    stored.object[Json::json_pointer(pointer)] = value;
    if (pointer.starts_with("/spec")) {
        stored.object["metadata"]["generation"] =
            base::intAt(stored.object, "/metadata/generation").value_or(0) + 1;
    }
    if (pointer.starts_with("/spec/template")) {
        stored.revision = plan::intentHash(stored.object["spec"]["template"]);
    }
    touch(stored);
    return true;
}

void ModelCluster::erase(const std::string& kind, const std::string& name) {
    real_[kind].erase(name);
    unseenKinds_.insert(kind);
    podsChanged_ = podsChanged_ || kind == "Pod";
    ++writes_;
}

void ModelCluster::apply(const Json& intent) {
    const auto kind = textAt(intent, "/kind");
    const auto name = textAt(intent, "/metadata/name");
    auto* stored = lookUp(kind, name);
    if (stored != nullptr && !plan::differs(intent, stored->object)) {
        return;
    }
    Json next = intent;
    if (kind == "Service" && base::at(next, "/spec/clusterIP") == nullptr) {
        next["spec"]["clusterIP"] = clusterIpOf(name);
    }
    if (stored == nullptr) {
        stored = &create(std::move(next));
    } else {
        const auto& object = stored->object;
        next = afterApply(std::move(next), object);
        for (const auto& [annotation, value] : stored->patchedAnnotations) {
            next["metadata"]["annotations"].emplace(annotation, value);
        }
        refusal_ = refusal_.empty() ? changedImmutableField(object, next) : refusal_;
        stored->object = std::move(next);
        touch(*stored);
    }
    if (const auto* pod = base::at(stored->object, "/spec/template")) {
        stored->revision = plan::intentHash(*pod);
    }
}

// A patch whose test fails is repeated from newer objects, as after any conflict.
void ModelCluster::patch(const plan::Patch& patch) {
    auto* stored = lookUp(patch.kind, patch.name);
    if (stored == nullptr) {
        return;
    }
    try {
        auto next = stored->object.patch(patch.operations);
        keepPatchedAnnotations(patch, *stored);
        set(*stored, "/metadata", next["metadata"]);
        if (next.contains("spec")) {
            set(*stored, "/spec", next["spec"]);
        }
    } catch (const Json::exception&) {
        unseenKinds_.insert(patch.kind);
    }
}

void ModelCluster::remove(const std::string& kind, const std::string& name) {
    auto& removed = real_[kind].at(name);
    if (kind == "Pod") {
        terminate(removed);
        return;
    }
    std::vector<std::pair<std::string, std::string>> children;
    for (const char* childKind : {"ReplicaSet", "Pod", "PersistentVolumeClaim"}) {
        for (const auto& [childName, child] : real_[childKind]) {
            if (api::isControlledBy(child.object, removed.object)) {
                children.emplace_back(childKind, childName);
            }
        }
    }
    for (const auto& [childKind, childName] : children) {
        remove(childKind, childName);
    }
    erase(kind, name);
}

// ---- Steps

// They find their objects by name, because an earlier one may have removed them. The operator is last.
std::vector<ModelCluster::Actor> ModelCluster::actors() {
    std::vector<Actor> out;
    addKubelets(out);
    addControllers(out);
    addServers(out);
    for (const auto& entry : real_) {
        out.emplace_back([this, kind = entry.first] { return see(kind); });
    }
    out.emplace_back([this] { return reconcile(); });
    return out;
}

bool ModelCluster::act(const Actor& actor) {
    const bool acted = actor();
    if (std::exchange(podsChanged_, false)) {
        afterPodsChange();
    }
    return acted;
}

bool ModelCluster::stepAtRandom(std::mt19937& random) {
    auto all = actors();
    std::ranges::shuffle(all, random);
    return std::ranges::any_of(all, [&](const Actor& actor) { return act(actor); });
}

bool ModelCluster::stepMost(std::mt19937& random) {
    auto all = actors();
    std::ranges::shuffle(all, random);
    bool acted = false;
    for (const auto& actor : all) {
        if (!acted || random() % 3 != 0) {
            acted = act(actor) || acted;
        }
    }
    return acted;
}

bool ModelCluster::stepEverything() {
    return std::ranges::count_if(actors(), [&](const Actor& actor) { return act(actor); }) > 0;
}

bool ModelCluster::stepWithFewPlans() {
    auto all = actors();
    const auto reconciling = std::move(all.back());
    all.pop_back();
    return std::ranges::count_if(all, [&](const Actor& actor) { return act(actor); }) > 0 ||
           act(reconciling);
}

void ModelCluster::settle() {
    for (int i = 0; i < 100; ++i) {
        if (!stepEverything()) {
            return;
        }
    }
    ADD_FAILURE() << "it does not come to rest: " << status_;
}

bool ModelCluster::reconcileAfter(std::chrono::milliseconds time) {
    const int64_t before = writes_;
    now_ += time;
    hasNews_ = true;
    reconcile();
    return hasNews_ || writes_ != before;
}

}  // namespace model_test
