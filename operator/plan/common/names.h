// The names and labels of an application's children. They are part of the contract with users.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kBalancerTier = "loadBalancer";
inline constexpr const char* kJobsTier = "jobs";

// A `tier` argument of the form "TIER/SET" means the children of one set in that tier. These
// functions return the two parts.
std::string tierIn(const std::string& tier);
std::string setIn(const std::string& tier);  // empty if `tier` names no set

base::Json labelsFor(const api::ScalableApp& app, const std::string& tier);
// Returns the selector of a tier's pods. It must never change, because a Deployment's selector is
// immutable.
base::Json selectorFor(const api::ScalableApp& app, const std::string& tier);

// distinctSelector() adds one of these labels to a selector, because some admission policies refuse
// two Services with the same selector. Every pod of a tier has always had these labels, and no
// patch can change them, so the selector still matches the same pods.
enum class SelectorMark { Component, Instance, PartOf };
base::Json distinctSelector(base::Json selector, SelectorMark mark);

// Returns a new child object with only its kind, name, labels and owner reference.
base::Json childOf(const api::ScalableApp& app, const std::string& apiVersion,
                   const std::string& kind, const std::string& name, const std::string& tier);

// Returns the fully qualified name of a Service. HAProxy's and nginx's resolvers use no search
// list.
std::string qualifiedHostOf(const api::ScalableApp& app, const std::string& service);

}  // namespace plan
