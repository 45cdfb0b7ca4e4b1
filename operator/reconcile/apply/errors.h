// Classifies an Applier's failed requests as problems for the status or as errors to retry
// silently.
#pragma once

#include <string>

#include "reconcile/apply.h"

namespace reconcile {

// Names an object for messages, with its tier first, such as `web: Service "shop"`.
std::string nameOf(const base::Json& object);

// Returns whether the request failed because the namespace is being deleted.
bool isNamespaceTerminating(const kube::ApiError& error);

// Returns true if the user cannot fix the error, so that it is retried and kept out of the status.
bool isRetriedSilently(const kube::ApiError& error);

runtime::Outcome unknownKind(const std::string& apiVersion, const std::string& kind);

// Records the error in `applied`. Returns whether the other objects can still be tried.
bool fail(const std::string& what, const kube::ApiError& error, Applied& applied,
          const std::string& remedy = "");

}  // namespace reconcile
