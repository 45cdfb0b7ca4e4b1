// The labels that every child of a ScalableApp carries: what selects, indexes and finds them.
//
//   options.labelSelector = std::string(api::kAppLabel) + "=" + app.name;
#pragma once

namespace api {

inline constexpr const char* kAppLabel = "scalableapp.dev/app";
inline constexpr const char* kTierLabel = "scalableapp.dev/tier";
inline constexpr const char* kZoneLabel = "scalableapp.dev/zone";
inline constexpr const char* kRoleLabel = "scalableapp.dev/role";
// Tells the sets of a tier apart: those of Redis, or the further clusters of a sharded database.
inline constexpr const char* kSetLabel = "scalableapp.dev/set";
// "true" on the pods, the Deployment and the PodDisruptionBudget of a worker with `http`.
inline constexpr const char* kHttpLabel = "scalableapp.dev/http";

// On a ChaosRun until it is over: the app that it is of.
inline constexpr const char* kChaosLabel = "scalableapp.dev/chaos-running";

// On the pod of a database's primary, until another one has its place: the pod that is to take it,
// or "any".
inline constexpr const char* kSwitchoverAnnotation = "scalableapp.dev/switchover";

// The tier of the pods of `kubectl scalableapp run`.
inline constexpr const char* kRunTier = "run";

}  // namespace api
