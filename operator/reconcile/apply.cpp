#include "reconcile/apply.h"

#include <algorithm>

#include "base/json.h"
#include "base/log.h"
#include "plan/adoption.h"
#include "plan/common/children.h"
#include "plan/diff.h"
#include "plan/tier.h"
#include "reconcile/authority.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

// `web: Service "shop"`: the tier first, as every cause is told.
std::string nameOf(const base::Json& object) {
    auto tier = plan::tierOf(object);
    std::string out = tier.empty() ? "" : tier + ": ";
    return out + base::stringAt(object, "/kind").value_or("") + " \"" +
           base::stringAt(object, "/metadata/name").value_or("") + "\"";
}

std::string holderOf(const kube::Meta& object) {
    for (const auto& owner : object.owners) {
        if (owner.controller) {
            return "belongs to " + owner.kind + " \"" + owner.name + "\"";
        }
    }
    return "was not created by this ScalableApp";
}

// Of what clients and visitors know by name: the rest can be made anew.
bool canBeGiven(const kube::Meta& object) {
    bool known = object.kind == "Service" || object.kind == "Ingress";
    return known && std::none_of(object.owners.begin(), object.owners.end(),
                                 [](const auto& owner) { return owner.controller; });
}

Problem conflict(const base::Json& intent, const kube::Meta& current, const kube::Meta& app) {
    std::string otherwise = canBeGiven(current)
                                ? "; to have it taken over, annotate it with " +
                                      std::string(plan::kAdoptAnnotation) + "=" + app.key.name
                                : "";
    return {.reason = kObjectConflict,
            .message = nameOf(intent) + " exists and " + holderOf(current) +
                       ": delete or rename it, or rename this ScalableApp" + otherwise};
}

// The API server's word for a namespace that is being deleted; the Status carries it as a cause's
// reason only, the text is the same since Kubernetes 1.5.
bool namespaceLeaves(const kube::ApiError& error) {
    return error.is(kube::ErrorKind::Forbidden) &&
           error.message.find("because it is being terminated") != std::string::npos;
}

bool oursAlone(const kube::ApiError& error) {
    return error.is(kube::ErrorKind::Cancelled) || error.is(kube::ErrorKind::NotLeader) ||
           error.is(kube::ErrorKind::Conflict) || error.is(kube::ErrorKind::AlreadyExists) ||
           error.is(kube::ErrorKind::Unauthorized) || error.is(kube::ErrorKind::Malformed) ||
           (error.transient() && !error.is(kube::ErrorKind::ServerError));
}

runtime::Outcome unknownKind(const std::string& apiVersion, const std::string& kind) {
    return runtime::Outcome::retry(
        "the plan names a kind that reconcile/resources.cpp does not list: " + apiVersion + " " +
        kind);
}

// As the plan saw it where nothing has happened to it since; read into `room` otherwise.
const base::Json& treeOf(const kube::Object& object, const std::vector<base::Json>& seen,
                         base::Json& room) {
    auto says = [](const base::Json& tree, const char* pointer, const std::string& value) {
        const auto* text = base::at(tree, pointer);
        return text != nullptr && text->is_string() && text->get_ref<const std::string&>() == value;
    };
    for (const auto& tree : seen) {
        if (says(tree, "/metadata/uid", object.meta().uid) &&
            says(tree, "/metadata/resourceVersion", object.meta().resourceVersion)) {
            return tree;
        }
    }
    room = object.json();
    return room;
}

// What differs after an apply as it did before it differs for good: the hash, which differs until
// the first apply of an intent, does no longer.
void findRewrite(const base::Json& intent, const base::Json& before, const base::Json& after,
                 Applied& applied) {
    auto left = plan::differences(intent, after);
    if (!left.empty() && left == plan::differences(intent, before)) {
        const auto& notes = after.at("metadata").at("annotations");
        applied.rewritten.push_back({.object = nameOf(intent),
                                     .uid = base::textAt(after, "/metadata/uid"),
                                     .hash = notes.value(plan::kHashAnnotation, ""),
                                     .fields = std::move(left)});
    }
}

void uphold(const base::Json& intent, const std::string& uid, bool written, Applied& applied) {
    bool rewritten = std::any_of(applied.rewritten.begin(), applied.rewritten.end(),
                                 [&](const Rewrite& rewrite) { return rewrite.uid == uid; });
    const auto* notes = base::at(intent, "/metadata/annotations");
    if (base::textAt(intent, "/kind") == "Deployment" && notes != nullptr && !rewritten) {
        applied.upheld.push_back({.object = nameOf(intent),
                                  .uid = uid,
                                  .hash = notes->value(plan::kHashAnnotation, ""),
                                  .written = written});
    }
}

// For an object that the API server does not take: its schema knows better than ours. A tier has
// the name of its clause in the spec.
std::string remedyFor(const base::Json& intent, const kube::ApiError& error) {
    auto tier = plan::tierOf(intent);
    bool mistaken = error.is(kube::ErrorKind::Invalid) || error.is(kube::ErrorKind::BadRequest);
    return !mistaken || tier.empty() ? ""
                                     : "; correct `" + plan::fieldOfTier(tier) +
                                           "`, its `overrides.podTemplatePatch` included";
}

// Sorts a failed request into what the user must know and what only needs another try. True: the
// other objects can still be tried.
bool fail(const std::string& what, const kube::ApiError& error, Applied& applied,
          const std::string& remedy = "") {
    if (namespaceLeaves(error)) {
        applied.leaving = true;
        return false;
    }
    if (oursAlone(error)) {
        applied.retry = runtime::Outcome::retry(error, what);
        return false;
    }
    bool stalled = !error.is(kube::ErrorKind::ServerError);
    applied.problems.push_back(
        {.stalled = stalled,
         .reason = error.is(kube::ErrorKind::Forbidden) ? kForbidden : kApplyFailed,
         .message = what + ": " + (error.message.empty() ? error.str() : error.message) + remedy});
    return true;
}

// When such an object has another owner or cannot be written, the tier must not bind that Role, run
// under that account, or serve without its NetworkPolicy.
bool isGuard(const base::Json& intent) {
    const auto kind = base::viewAt(intent, "/kind");
    return kind == "ServiceAccount" || kind == "Role" || kind == "RoleBinding" ||
           kind == "NetworkPolicy";
}

bool needsGuards(const base::Json& intent) {
    const auto kind = base::viewAt(intent, "/kind");
    return kind == "RoleBinding" || kind == "StatefulSet";
}

// True, as `fail` answers: the other objects can still be tried.
bool waitFor(const base::Json& intent, Applied& applied) {
    applied.waiting = true;
    applied.blockedTiers.insert(plan::tierOf(intent));
    return true;
}

}  // namespace

Applied Applier::apply(const kube::Meta& app, const plan::Plan& plan,
                       const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context) const {
    Applied applied;
    for (const auto& secret : plan.secrets) {
        if (!makeSecret(app, secret, context, applied)) {
            return applied;
        }
    }
    std::set<std::string> unguarded;  // tiers
    for (const auto& intent : plan.intents) {
        if (unguarded.contains(plan::tierOf(intent.object)) && needsGuards(intent.object)) {
            continue;
        }
        size_t before = applied.problems.size();
        if (!applyOne(app, plan, intent.object, seen, context, applied)) {
            return applied;
        }
        if (applied.problems.size() > before) {
            applied.blockedTiers.insert(plan::tierOf(intent.object));
            if (isGuard(intent.object)) {
                unguarded.insert(plan::tierOf(intent.object));
            }
        }
    }
    // A patch may build on a note or a count, and those name no tier: their problems stop all.
    const size_t problemsOfObjects = applied.problems.size();
    for (const auto& note : plan.annotations) {
        if (!annotate(app, note, context, applied)) {
            return applied;
        }
    }
    for (const auto& removal : plan.removals) {
        if (!removeOne(app, removal, context, applied)) {
            return applied;
        }
    }
    for (const auto& scale : plan.scales) {
        if (!scaleOne(app, scale, seen, context, applied)) {
            return applied;
        }
    }
    for (const auto& patch : plan.patches) {
        if (applied.blockedTiers.contains(patch.tier) || applied.refused.contains(patch.tier)) {
            continue;
        }
        if (applied.problems.size() > problemsOfObjects ||
            !patchOne(app, patch, context, applied)) {
            return applied;
        }
    }
    return applied;
}

// Asks once per pass. False: stop here.
bool Applier::confirm(const kube::Meta& app, const runtime::ReconcileContext& context,
                      Applied& applied) const {
    if (applied.confirmed) {
        return true;
    }
    auto now = client_.get(scalableApps(), app.key, context.stop);
    if (!now && !now.error().is(kube::ErrorKind::NotFound)) {
        fail("ScalableApp \"" + app.key.name + "\"", now.error(), applied);
        return false;
    }
    applied.confirmed = now && (*now)->meta().uid == app.uid &&
                        (*now)->meta().generation == app.generation && !(*now)->meta().deleting;
    applied.outdated = !applied.confirmed;
    return applied.confirmed;
}

// One that is there stays as it is, whoever made it: what it says may be in use.
bool Applier::makeSecret(const kube::Meta& app, const plan::SecretIntent& secret,
                         const runtime::ReconcileContext& context, Applied& applied) const {
    if (passwords_ == nullptr) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    base::Json object = secret.object;
    for (auto& [name, value] : object["stringData"].items()) {
        auto filled = passwords_->fill(value.get<std::string>(), app.key, context.stop);
        if (!filled) {
            return fail("the operator's key", filled.error(), applied);
        }
        value = std::move(filled).value();
    }
    if (!secret.authority.empty()) {
        auto authority = newAuthority(secret.authority);
        if (!authority) {
            applied.retry = runtime::Outcome::retry(authority.error().message);
            return false;
        }
        object["stringData"]["ca.crt"] = authority->certificate;
        object["stringData"]["ca.key"] = authority->key;
    }
    auto made = client_.create(kSecrets, object, context.stop);
    if (made) {
        base::logInfo("made", {{"kind", "Secret"}, {"object", (*made)->meta().key.str()}});
        return true;
    }
    return made.error().is(kube::ErrorKind::AlreadyExists) ||
           fail(nameOf(secret.object), made.error(), applied);
}

bool Applier::applyOne(const kube::Meta& app, const plan::Plan& plan, const base::Json& intent,
                       const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    auto apiVersion = base::stringAt(intent, "/apiVersion").value_or("");
    auto kind = base::stringAt(intent, "/kind").value_or("");
    const auto* type = childType(apiVersion, kind);
    if (type == nullptr) {
        applied.retry = unknownKind(apiVersion, kind);
        return false;
    }
    kube::ObjectKey key{app.key.namespace_, base::stringAt(intent, "/metadata/name").value_or("")};
    kube::ObjectPtr current = observer_.child(*type, key);
    if (current == nullptr) {
        auto got = client_.get(*type, key, context.stop);
        if (!got && !got.error().is(kube::ErrorKind::NotFound)) {
            return fail(nameOf(intent), got.error(), applied);
        }
        current = got ? *got : nullptr;
    }
    if (current == nullptr) {
        return write(app, *type, intent, nullptr, context, applied);
    }
    switch (ownershipOf(current->meta(), app)) {
        case Ownership::Foreign:
            return takeOver(app, plan, intent, *current, seen, context, applied);
        case Ownership::Predecessor:
            return waitFor(intent, applied);
        case Ownership::Ours:
            break;
    }
    if (current->meta().deleting) {
        return waitFor(intent, applied);
    }
    base::Json room;
    if (!plan::differs(intent, treeOf(*current, seen, room))) {
        uphold(intent, current->meta().uid, false, applied);
        return true;
    }
    return write(app, *type, intent, current.get(), context, applied);
}

// One apply makes it the app's and leads it to the app's pods: there is no half of it. The Service
// comes before the Ingress that leads to it, and a problem with the one keeps the other.
bool Applier::takeOver(const kube::Meta& app, const plan::Plan& plan, const base::Json& intent,
                       const kube::Object& current, const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto& meta = current.meta();
    auto there = current.json();
    if (!canBeGiven(meta) || !plan::isGivenTo(there, app.key.name)) {
        applied.problems.push_back(conflict(intent, meta, app));
        return true;
    }
    bool planned = std::any_of(seen.begin(), seen.end(), [&](const base::Json& object) {
        return base::textAt(object, "/metadata/uid") == meta.uid;
    });
    if (!planned) {
        applied.given.push_back(std::move(there));
        return true;
    }
    if (meta.deleting || !plan::canServeAdopted(plan) || !applied.problems.empty() ||
        applied.waiting) {
        return waitFor(intent, applied);
    }
    base::Json wanted = intent;
    wanted["metadata"]["resourceVersion"] = meta.resourceVersion;
    const auto* type = childType(meta.apiVersion, meta.kind);
    auto before = applied.written.size();
    bool goesOn = write(app, *type, std::move(wanted), &current, context, applied);
    if (applied.written.size() > before) {
        applied.taken.push_back(nameOf(intent));
    }
    return goesOn;
}

bool Applier::write(const kube::Meta& app, const kube::ResourceType& type, base::Json intent,
                    const kube::Object* current, const runtime::ReconcileContext& context,
                    Applied& applied) const {
    if (!confirm(app, context, applied)) {
        return false;
    }
    if (current != nullptr) {
        // Never onto a successor of the same name: the server compares.
        intent["metadata"]["uid"] = current->meta().uid;
    }
    if (current != nullptr && type.kind == "Ingress") {
        intent = plan::withPathsOfOthers(std::move(intent), current->json());
        // Nor onto what others have changed since.
        intent["metadata"]["resourceVersion"] = current->meta().resourceVersion;
    }
    // What was not there a moment ago may be a stranger's by now.
    auto written =
        client_.apply(type, intent, context.stop,
                      current == nullptr ? kube::Conflicts::Refuse : kube::Conflicts::Take);
    if (!written) {
        return fail(nameOf(intent), written.error(), applied, remedyFor(intent, written.error()));
    }
    const auto& meta = (*written)->meta();
    applied.written.push_back(*written);
    intent["metadata"].erase("resourceVersion");
    if (current != nullptr) {
        findRewrite(intent, current->json(), (*written)->json(), applied);
    }
    uphold(intent, meta.uid, current != nullptr, applied);
    context.wrote(Observer::scope(type, meta.key.namespace_), meta.resourceVersion);
    base::logInfo(current == nullptr ? "made" : "changed",
                  {{"kind", type.kind}, {"object", meta.key.str()}});
    return true;
}

bool Applier::removeOne(const kube::Meta& app, const plan::Removal& removal,
                        const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(removal.apiVersion, removal.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(removal.apiVersion, removal.kind);
        return false;
    }
    kube::ObjectKey key{removal.namespace_, removal.name};
    auto current = observer_.child(*type, key);
    if (current != nullptr && current->meta().deleting) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    auto removed = client_.remove(*type, key, removal.uid, context.stop);
    if (removed) {
        base::logInfo("removed", {{"kind", type->kind}, {"object", key.str()}});
        return true;
    }
    // Gone already, or a successor of the same name stands there: both are what was wanted.
    if (removed.error().is(kube::ErrorKind::NotFound) ||
        removed.error().is(kube::ErrorKind::Conflict)) {
        return true;
    }
    return fail(removal.kind + " \"" + removal.name + "\"", removed.error(), applied);
}

bool Applier::annotate(const kube::Meta& app, const plan::AnnotationPatch& note,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(note.apiVersion, note.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(note.apiVersion, note.kind);
        return false;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    kube::ObjectKey key{note.namespace_, note.name};
    base::Json patch = {
        {"metadata", {{"uid", note.uid}, {"annotations", {{note.annotation, note.value}}}}}};
    auto written = client_.patch(*type, key, kube::PatchType::MergePatch, patch, context.stop);
    if (written) {
        context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
        base::logInfo("noted", {{"kind", type->kind},
                                {"object", key.str()},
                                {"note", note.annotation + "=" + note.value}});
        return true;
    }
    // Gone meanwhile, perhaps with a successor of the same name: the caches will tell.
    const auto& error = written.error();
    bool gone = error.is(kube::ErrorKind::NotFound) || error.is(kube::ErrorKind::Conflict);
    return gone || fail(note.kind + " \"" + note.name + "\"", error, applied);
}

bool Applier::patchOne(const kube::Meta& app, const plan::Patch& patch,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(patch.apiVersion, patch.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(patch.apiVersion, patch.kind);
        return false;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    kube::ObjectKey key{patch.namespace_, patch.name};
    auto written = client_.patch(*type, key, kube::PatchType::JsonPatch, patch.operations,
                                 context.stop, patch.subresource);
    if (written) {
        context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
        base::logInfo(
            "patched",
            {{"kind", type->kind}, {"object", key.str()}, {"subresource", patch.subresource}});
        return true;
    }
    const auto& error = written.error();
    if (error.is(kube::ErrorKind::NotFound)) {
        return true;  // gone meanwhile: the caches will tell
    }
    bool passes =
        namespaceLeaves(error) || oursAlone(error) || error.is(kube::ErrorKind::ServerError);
    if (passes) {
        return fail(patch.kind + " \"" + patch.name + "\"", error, applied);
    }
    base::logInfo("patch refused", {{"object", key.str()}, {"error", error.str()}});
    applied.refused[patch.tier] = error.message.empty() ? error.str() : error.message;
    return true;
}

bool Applier::scaleOne(const kube::Meta& app, const plan::Scale& scale,
                       const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context, Applied& applied) const {
    const auto* type = childType(scale.apiVersion, scale.kind);
    if (type == nullptr) {
        applied.retry = unknownKind(scale.apiVersion, scale.kind);
        return false;
    }
    kube::ObjectKey key{scale.namespace_, scale.name};
    kube::ObjectPtr current = observer_.child(*type, key);
    for (const auto& object : applied.written) {
        if (object->meta().kind == scale.kind && object->meta().key == key) {
            current = object;
        }
    }
    bool ours = current != nullptr && !current->meta().deleting &&
                ownershipOf(current->meta(), app) == Ownership::Ours;
    base::Json room;
    if (!ours || base::intAt(treeOf(*current, seen, room), "/spec/replicas") == scale.replicas) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    base::Json patch = {{"metadata", {{"uid", current->meta().uid}}},
                        {"spec", {{"replicas", scale.replicas}}}};
    auto written = client_.patch(*type, key, kube::PatchType::MergePatch, patch, context.stop);
    if (!written) {
        return fail(scale.kind + " \"" + scale.name + "\"", written.error(), applied);
    }
    applied.written.push_back(*written);
    context.wrote(Observer::scope(*type, key.namespace_), (*written)->meta().resourceVersion);
    base::logInfo("scaled", {{"kind", type->kind},
                             {"object", key.str()},
                             {"replicas", std::to_string(scale.replicas)}});
    return true;
}

}  // namespace reconcile
