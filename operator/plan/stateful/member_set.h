// A replicated set of servers: a database cluster, a Redis set or the brokers. A tier describes each
// of its sets with a MemberSet, and observes, grows and rolls it through the functions here.
//
//   MemberSet set = plan::databaseSet(db);
//   SetView view = plan::observeSet(set, observed);
//   const Json* pod = plan::nextOutdated(view, {.healthy = true, .rank = primaryLast});
//
// Thread safety: pure functions; a view refers to `observed`.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/json.h"
#include "plan/types.h"

namespace plan {

struct MemberSet {
    std::string tier;
    std::string id;          // unique within the tier: "main", "sessions"
    std::string name;        // of the StatefulSet; its pods are NAME-0, NAME-1, ...
    std::string binding;     // the Secret with the application's login
    int64_t size = 0;        // the number of members that the spec asks for
    int64_t storageGiB = 0;  // 0: the members have no PVCs
    std::string storageClass = {};
    // Added to the tier's selector. A selector is immutable, so a released set cannot get more.
    base::Json labels = base::Json::object();
};

struct SetView {
    const base::Json* statefulSet = nullptr;  // null: missing or being deleted
    std::vector<const base::Json*> pods;      // including terminating ones
    std::vector<const base::Json*> claims;    // without those being deleted
};

// Finds members by the names that a StatefulSet gives them: PVCs have no owner, and pods lose theirs
// with `--cascade=orphan`. Other pods and PVCs of the tier are no members.
SetView observeSet(const MemberSet& set, const Observed& observed);

// Members with an older pod template. Empty until the StatefulSet controller has seen the new one.
std::vector<const base::Json*> outdatedMembers(const SetView& view);

struct ReplaceOrder {
    bool healthy = false;  // all members are in sync, so the set can lose one
    std::function<int(const base::Json& pod)> rank;  // the lowest goes first
    // A broken member may need the new template to recover, so it does not wait for `healthy`.
    std::function<bool(const base::Json& pod)> losesNothing;
};

// The member to delete next, so that it gets the current template. Null: none, or not now.
const base::Json* nextOutdated(const SetView& view, const ReplaceOrder& order);

// The item of `status.sets`. `primary` is empty while the set has none.
base::Json setStatus(const MemberSet& set, const SetView& view, const std::string& primary);

}  // namespace plan
