// Classifies the failed requests of an Applier: a problem for the status, or only a retry.
//
//   if (!written) { return fail(nameOf(intent), written.error(), applied); }
#pragma once

#include <string>

#include "reconcile/apply.h"

namespace reconcile {

// `web: Service "shop"`. The tier comes first, as in every cause.
std::string nameOf(const base::Json& object);

// The namespace is being deleted.
bool namespaceLeaves(const kube::ApiError& error);

// The user can do nothing about the error, so it is retried and kept out of the status.
bool oursAlone(const kube::ApiError& error);

runtime::Outcome unknownKind(const std::string& apiVersion, const std::string& kind);

// Records the error in `applied`. Returns whether the other objects can still be tried.
bool fail(const std::string& what, const kube::ApiError& error, Applied& applied,
          const std::string& remedy = "");

}  // namespace reconcile
