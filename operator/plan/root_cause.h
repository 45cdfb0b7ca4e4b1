// Why a workload is not as it should be: the deepest cause that its objects tell.
//
//   plan::Workload web = plan::workloadOf(deployment, children);
//   if (auto cause = plan::rootCause(web)) {
//       cause->text("web");
//       // web: ImagePullBackOff "shop:1.9": not found (3 pods, since 10:21:05Z); correct `web.image`
//       // or push it
//   }
//   status["rootCause"] = plan::statusOfCause(cause->told("web"));   // the same as fields
//
// Messages hold a time ("since"), never a duration: a state that does not change writes nothing.
// For the same reason a pull error and its back-off, or a crash and the pause after it, are one
// cause.
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/json.h"

namespace plan {

// A cause as the status publishes it, in `rootCause` and `causes`. Any field may be empty.
struct Told {
    std::string tier = {};
    std::string reason = {};
    std::string pod = {};
    std::string container = {};
    std::string node = {};
    std::string cause = {};  // the condition's message without the fix
    std::string fix = {};
    std::optional<bool> permanent = {};  // only of ImagePullBackOff
};

base::Json statusOfCause(const Told& told);
Told causeInStatus(const base::Json& fields);

struct Cause {
    std::string reason;     // CamelCase
    std::string part = {};  // of the tier, as a zone; may be empty
    std::string subject;    // what it is about, quoted after the reason; may be empty
    std::string detail;     // may be empty
    int64_t pods = 0;       // 0: not about particular pods
    std::string since;      // RFC 3339; empty: not known
    // True: no retry of the platform can heal it, a person (or a quota) must.
    bool needsHelp = false;
    // True: the ordinary way of a pod that starts; told only while nothing else is wrong.
    bool starting = false;
    // Where the pod has several.
    std::string container = {};
    // What mends it, as in the table of failures; empty: that depends.
    std::string fix = {};
    // Of the affected pods the first by name, so that the status does not depend on their order.
    std::string pod = {};
    std::string node = {};
    bool permanent = false;  // as in the table of failures

    Told told(const std::string& tier) const;
    std::string text(const std::string& tier) const;
};

struct Workload {
    const base::Json* deployment = nullptr;  // or a StatefulSet
    // The ReplicaSet of the Deployment's present revision; a StatefulSet itself.
    const base::Json* current = nullptr;
    std::vector<const base::Json*> pods;     // the current ReplicaSet's, those that leave excluded
    std::vector<const base::Json*> givenUp;  // by their nodes: others take their places
    std::vector<const base::Json*> pendingClaims;  // of `pods`
    // Every pod that serves, whatever its revision.
    std::vector<const base::Json*> readyPods;
    // False: the Deployment's controller has not yet seen the last change; nothing is known of it.
    bool upToDate = false;
};

Workload workloadOf(const std::string& deployment, const std::vector<const base::Json*>& children);

std::optional<Cause> rootCause(const Workload& workload);

// Of a single pod; nothing: it is ready.
std::optional<Cause> causeOfPod(const base::Json& pod);

// Its status does not say enough: a pod that only starts or only is not ready, a StatefulSet whose
// pods are refused, a pending claim. What its events say then belongs into the object, under
// `events`: a list of {"reason": ..., "message": ...}.
bool needsEvents(const base::Json& object);

}  // namespace plan
