#include "reconcile/apply.h"

#include "base/json.h"
#include "plan/common/children.h"
#include "reconcile/apply/errors.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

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

}  // namespace

Applied Applier::apply(const kube::Meta& app, const plan::Plan& plan,
                       const std::vector<base::Json>& seen,
                       const runtime::ReconcileContext& context) const {
    Applied applied;
    for (const auto& secret : plan.secrets) {
        size_t before = applied.problems.size();
        if (!makeSecret(app, secret, context, applied)) {
            return applied;
        }
        if (applied.problems.size() > before) {
            applied.problems.back().tier = plan::tierOf(secret.object);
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
            applied.problems.back().tier = plan::tierOf(intent.object);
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
    // What refuses one of them would refuse the others too.
    for (const auto& patch : plan.metadata) {
        if (!applied.problems.empty() || !patchMetadata(app, patch, context, applied)) {
            break;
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

const base::Json& Applier::treeOf(const kube::Object& object, const std::vector<base::Json>& seen,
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

}  // namespace reconcile
