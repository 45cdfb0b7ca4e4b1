#include "reconcile/apply/errors.h"

#include "base/json.h"
#include "plan/common/children.h"

namespace reconcile {

std::string nameOf(const base::Json& object) {
    auto tier = plan::tierOf(object);
    std::string out = tier.empty() ? "" : tier + ": ";
    return out + base::stringAt(object, "/kind").value_or("") + " \"" +
           base::stringAt(object, "/metadata/name").value_or("") + "\"";
}

// Matches the message text, which has been the same since Kubernetes 1.5. A machine-readable code
// for this error exists only deep in the response, in `details.causes`.
bool isNamespaceTerminating(const kube::ApiError& error) {
    return error.is(kube::ErrorKind::Forbidden) &&
           error.message.contains("because it is being terminated");
}

bool isRetriedSilently(const kube::ApiError& error) {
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

bool fail(const std::string& what, const kube::ApiError& error, Applied& applied,
          const std::string& remedy) {
    if (isNamespaceTerminating(error)) {
        applied.leaving = true;
        return false;
    }
    if (isRetriedSilently(error)) {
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

}  // namespace reconcile
