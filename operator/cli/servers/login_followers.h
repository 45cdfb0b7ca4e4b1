// Finds the server pods that read the application's user and password from a mounted Secret, and
// checks which step of a password rotation (rotation.h) each has applied. The check runs a command
// in each pod, and must be called from the main thread.
#pragma once

#include <string>
#include <vector>

#include "cli/common/target.h"

namespace cli {

struct FollowedSecret {
    std::string name;
    std::string tier;
    std::string selector;  // the label selector for the server pods
    std::string container;
    std::string file;  // the file in which a server records its current rotation step
    bool hasServers = true;
};

// Returns the Secrets of `tier` ("database", "cache" or "queue"), or of all tiers if it is empty.
std::vector<FollowedSecret> followedSecrets(const api::ScalableApp& app, const std::string& tier);

// Returns why the Secret's server pods cannot take part in a rotation. Empty if they can.
std::string whyCannotFollow(const Target& target, const FollowedSecret& secret);

// Annotates the pods so that the kubelet refreshes the mounted Secret now, not in about a minute.
void refreshMounts(const Target& target, const FollowedSecret& secret);

// Returns the first pod that has not applied `step`. Empty if all pods have.
base::Result<std::string> podBehind(const Target& target, const FollowedSecret& secret,
                                    const std::string& step);

}  // namespace cli
