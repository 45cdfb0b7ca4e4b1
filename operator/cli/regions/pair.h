// Accesses an application in both of its regions, each through one of the user's kubeconfig
// contexts. Call these functions from the main thread.
#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "api/scalable_app.h"
#include "cli/common/lookup.h"

namespace cli::regions {

struct RegionFlags {
    std::string name;
    std::string peerContext;
    std::string peerNamespace;
    std::string to;
    std::string format = "text";
    bool acceptLoss = false;
    bool print = false;
    int timeoutSeconds = 300;

    bool namesPeer() const { return !peerContext.empty() || !peerNamespace.empty(); }
};

struct Pair {
    const NamedApp& own;
    const NamedApp& peer;
    Globals peerGlobals;
};

// Loads the named application and calls `use`. Fails if the application has no `geo.regions`.
int withRegion(const Globals& globals, const std::string& name,
               const std::function<int(const NamedApp&)>& use);

int withPair(const Globals& globals, const RegionFlags& flags,
             const std::function<int(const Pair&)>& use);

base::Status setPrimary(const NamedApp& app, const base::Json& primary);

// Polls until `holds` is true for the status. A timeout error quotes the region's last message.
base::Status awaitRegion(const NamedApp& app, std::chrono::steady_clock::time_point deadline,
                         const std::function<bool(const api::AppStatus&)>& holds);

// Makes `to` the primary region. Returns the new `geo.primary` once the other region follows it.
base::Result<base::Json> handOver(const Pair& pair, const std::string& to,
                                  std::chrono::seconds timeout);

}  // namespace cli::regions
