// The labels by which the children of a ScalableApp are selected and indexed.
#pragma once

namespace api {

inline constexpr const char* kAppLabel = "scalableapp.dev/app";
inline constexpr const char* kTierLabel = "scalableapp.dev/tier";
inline constexpr const char* kZoneLabel = "scalableapp.dev/zone";
inline constexpr const char* kRoleLabel = "scalableapp.dev/role";
// Distinguishes the sets of a tier: the Redis sets, or the further clusters of a sharded database.
inline constexpr const char* kSetLabel = "scalableapp.dev/set";
// "true" on the pods, the Deployment and the PodDisruptionBudget of a worker with `http`.
inline constexpr const char* kHttpLabel = "scalableapp.dev/http";

// The name of the target application, on a ChaosRun until the run has ended.
inline constexpr const char* kChaosLabel = "scalableapp.dev/chaos-running";

// Requests a switchover, on the pod of a database's primary until that pod is replaced as primary. The
// value is the successor's name, or "any".
inline constexpr const char* kSwitchoverAnnotation = "scalableapp.dev/switchover";

// The tier of the pods of `kubectl scalableapp run`.
inline constexpr const char* kRunTier = "run";

}  // namespace api
