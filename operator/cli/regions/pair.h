// The application in both regions, each reached with the user's own context.
//
//   return regions::withPair(globals, flags, [&](const regions::Pair& pair) {
//       auto done = regions::handOver(pair, "west", 300s);
//   });
//
// Thread safety: the main thread. Blocking: requests to both API servers.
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

// Like withApp, for an application that has `geo.regions`.
int withRegion(const Globals& globals, const std::string& name,
               const std::function<int(const NamedApp&)>& use);

int withPair(const Globals& globals, const RegionFlags& flags,
             const std::function<int(const Pair&)>& use);

base::Status setPrimary(const NamedApp& app, const base::Json& primary);

// Polls until `holds` for the resource. Error: its region's last message.
base::Status awaitRegion(const NamedApp& app, std::chrono::steady_clock::time_point deadline,
                         const std::function<bool(const base::Json&)>& holds);

// Returns the new `geo.primary` once that region writes and the other follows.
base::Result<base::Json> handOver(const Pair& pair, const std::string& to,
                                  std::chrono::seconds timeout);

}  // namespace cli::regions
