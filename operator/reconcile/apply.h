// Applies a plan to the cluster: writes the objects that differ, deletes unwanted objects, sets
// replica counts, and annotates and patches pods. One call of apply() is a "pass".
//
//   reconcile::Applied applied = applier.apply(app->meta(), plan, seen.children, context);
//   if (applied.retry) { return *applied.retry; }
//
// An object that already matches costs no request. An object that is not cached is first fetched by
// name, because the caches hold only objects with the app label. An object that the app does not
// own is changed only if it is annotated for adoption (plan/adoption.h), and only once the app's
// own pods can serve.
//
// Before its first write, a pass rereads the app from the API server. If the app has been changed
// or deleted since it was cached, the plan is outdated, and the pass creates and deletes nothing.
//
// Thread-safe. apply() blocks while it sends its requests one at a time.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "kube/client.h"
#include "plan/plan.h"
#include "reconcile/changed_back.h"
#include "reconcile/observe.h"
#include "reconcile/passwords.h"
#include "reconcile/rewrites.h"
#include "runtime/controller.h"

namespace reconcile {

// The values of Problem::reason. They are part of the public API.
inline constexpr const char* kObjectConflict = "ObjectConflict";
inline constexpr const char* kForbidden = "Forbidden";
inline constexpr const char* kApplyFailed = "ApplyFailed";
inline constexpr const char* kInvalidSpec = "InvalidSpec";

// A failure to apply one of an app's objects, which is reported in the app's status.
struct Problem {
    bool stalled = true;  // true if retrying cannot help without an outside change
    std::string reason;
    std::string message;    // names the object and the remedy
    std::string tier = {};  // the object's tier, or empty if unknown
};

struct Applied {
    std::vector<Problem> problems;
    // If set, the pass must end with this outcome. The cause is logged but not put into the status.
    std::optional<runtime::Outcome> retry;
    // True if this pass has to wait for an object to be deleted. The object belongs to this app or
    // to a deleted app of the same name.
    bool waiting = false;
    // The namespace or the app is being deleted, so nothing can be created and nothing is reported.
    bool leaving = false;
    // The app has changed since it was planned. The next pass starts once the cache has caught up.
    bool outdated = false;
    bool confirmed = false;  // this pass has reread the app and found it unchanged
    // The tiers in which an object could not be applied. Their patches and pod commands are
    // postponed, while other tiers proceed.
    std::set<std::string> blockedTiers;
    // The server's reason for rejecting a patch, by tier. The caller plans again with the reasons.
    std::map<std::string, std::string> refused;
    // Fields that still differ after an apply, for example because a webhook rewrites them.
    std::vector<Rewrite> rewritten;
    // The Deployments that now match the plan.
    std::vector<ConvergedObject> converged;
    // Objects that are annotated for adoption by this app, but were unknown when it was planned.
    // Adoption preserves some of their fields, so the app must be planned again.
    std::vector<base::Json> given;
    std::vector<std::string> taken;  // the names of the objects adopted in this pass
    // The objects that this pass wrote. They are newer than the cached versions.
    std::vector<kube::ObjectPtr> written;
};

class Applier {
  public:
    // If `passwords` is null, no Secrets are created.
    Applier(kube::Client& client, const Observer& observer, Passwords* passwords = nullptr)
        : client_(client), observer_(observer), passwords_(passwords) {}

    // Applies the plan. `seen` holds the children that the plan was made from, so that unchanged
    // ones need not be parsed again.
    Applied apply(const kube::Meta& app, const plan::Plan& plan,
                  const std::vector<base::Json>& seen,
                  const runtime::ReconcileContext& context) const;

  private:
    // Returns the object's parsed JSON. If `seen` has the same version, that entry is returned.
    // Otherwise the object is parsed into `room`.
    static const base::Json& treeOf(const kube::Object& object, const std::vector<base::Json>& seen,
                                    base::Json& room);

    // Each of these steps returns false if the pass must stop.
    bool makeSecret(const kube::Meta& app, const plan::SecretIntent& secret,
                    const runtime::ReconcileContext& context, Applied& applied) const;
    bool applyOne(const kube::Meta& app, const plan::Plan& plan, const base::Json& intent,
                  const std::vector<base::Json>& seen, const runtime::ReconcileContext& context,
                  Applied& applied) const;
    bool takeOver(const kube::Meta& app, const plan::Plan& plan, const base::Json& intent,
                  const kube::Object& current, const std::vector<base::Json>& seen,
                  const runtime::ReconcileContext& context, Applied& applied) const;
    bool confirm(const kube::Meta& app, const runtime::ReconcileContext& context,
                 Applied& applied) const;
    bool write(const kube::Meta& app, const kube::ResourceType& type, base::Json intent,
               const kube::Object* current, const runtime::ReconcileContext& context,
               Applied& applied) const;
    bool removeOne(const kube::Meta& app, const plan::Removal& removal,
                   const runtime::ReconcileContext& context, Applied& applied) const;
    bool annotate(const kube::Meta& app, const plan::AnnotationPatch& note,
                  const runtime::ReconcileContext& context, Applied& applied) const;
    bool patchMetadata(const kube::Meta& app, const plan::MetadataPatch& patch,
                       const runtime::ReconcileContext& context, Applied& applied) const;
    bool patchOne(const kube::Meta& app, const plan::Patch& patch,
                  const runtime::ReconcileContext& context, Applied& applied) const;
    bool scaleOne(const kube::Meta& app, const plan::Scale& scale,
                  const std::vector<base::Json>& seen, const runtime::ReconcileContext& context,
                  Applied& applied) const;

    kube::Client& client_;
    const Observer& observer_;
    Passwords* passwords_;
};

}  // namespace reconcile
