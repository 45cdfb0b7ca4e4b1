// Names and labels that every child carries: part of the contract with users.
//
//   Json labels = plan::labelsFor(app, "web");
//   Json object = plan::childOf(app, "v1", "Service", app.name, "web");
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"

namespace plan {

inline constexpr const char* kBalancerTier = "loadBalancer";
inline constexpr const char* kJobsTier = "jobs";

// Wherever children are made or found by their tier, "TIER/SET" stands for those of one set.
std::string tierIn(const std::string& tier);
std::string setIn(const std::string& tier);  // empty: the whole tier

base::Json labelsFor(const api::ScalableApp& app, const std::string& tier);
// What selects the pods of a tier: never changes, a Deployment's selector cannot.
base::Json selectorFor(const api::ScalableApp& app, const std::string& tier);

// Some admission policies refuse a Service whose selector another one has. Every pod of a tier has had
// these labels since the first release and no patch can change them, so the selector keeps its pods.
enum class SelectorMark { Component, Instance, PartOf };
base::Json distinctSelector(base::Json selector, SelectorMark mark);

// Identity, labels and owner reference; the caller adds what the object is about.
base::Json childOf(const api::ScalableApp& app, const std::string& apiVersion,
                   const std::string& kind, const std::string& name, const std::string& tier);

// For HAProxy and nginx, whose resolvers use no search list.
std::string qualifiedHostOf(const api::ScalableApp& app, const std::string& service);

}  // namespace plan
