// Classifies an Applier's failed requests as problems for the status or as errors to retry
// silently.
#pragma once

#include <string>

#include "reconcile/apply.h"

namespace reconcile {

// Names an object for messages, with its tier first, such as `web: Service "shop"`.
std::string nameOf(const base::Json& object);

bool isNamespaceTerminating(const kube::ApiError& error);

// Whether the error is one that the user cannot fix. It is retried and kept out of the status.
bool isRetriedSilently(const kube::ApiError& error);

runtime::Outcome unknownKind(const std::string& apiVersion, const std::string& kind);

// Records the error in `applied`. Returns whether the other objects can still be tried.
bool fail(const std::string& what, const kube::ApiError& error, Applied& applied,
          const std::string& remedy = "");

}  // namespace reconcile
