// The server pods that follow a binding's Secret, and how far they have got (rotation.h).
//
//   for (const auto& binding : cli::followedSecrets(app, "")) {
//       auto waiting = cli::podBehind(target, binding, kAdding);
//   }
//
// Thread safety: the main thread. Blocking: requests to the API server, and a command in each pod.
#pragma once

#include <string>
#include <vector>

#include "cli/common/target.h"

namespace cli {

struct FollowedSecret {
    std::string name;
    std::string tier;
    std::string selector;  // of the pods
    std::string container;
    std::string file;  // with the step whose logins are in force
    bool hasServers = true;
};

// `tier`: "database", "cache" or "queue"; empty: all.
std::vector<FollowedSecret> followedSecrets(const api::ScalableApp& app, const std::string& tier);

// Why these pods cannot take part in a rotation; empty: they can.
std::string whyCannotFollow(const Target& target, const FollowedSecret& secret);

// The kubelet refreshes a mounted Secret only about once a minute, or when its pod changes.
void refreshMounts(const Target& target, const FollowedSecret& secret);

// The first pod in which `step` is not in force; empty: it is in all.
base::Result<std::string> podBehind(const Target& target, const FollowedSecret& secret,
                                    const std::string& step);

}  // namespace cli
