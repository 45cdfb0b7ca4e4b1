// The application that a verb reaches into, and the pods of its servers.
//
//   return cli::withTarget(globals, "shop", [&](const cli::Target& target) {
//       auto server = cli::serverOf(target.app, "database");
//       auto primary = cli::awaitEndpoint(target, *server, 30s);
//   });
//
// Thread safety: the main thread. Blocking: requests to the API server.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "cli/common/command.h"
#include "cli/common/kubectl.h"

namespace cli {

inline constexpr int kDefaultWaitSeconds = 30;

struct Target {
    kube::Client& client;
    api::ScalableApp app;
    Kubectl kubectl;
    int64_t cluster = 0;  // of a sharded database
};

// Connects, reads the ScalableApp, finds kubectl and catches interrupts. Returns the exit code of
// `use`, or reports why it could not be called.
int withTarget(const Globals& globals, const std::string& name,
               const std::function<int(const Target&)>& use);

// Reports the error, unless an interrupt caused it. Returns the exit code.
int failWith(const base::Error& error);

const kube::ResourceType& podType();
const kube::ResourceType& secretType();

// `selector`: further label requirements, or empty.
kube::ApiResult<std::vector<base::Json>> podsOf(kube::Client& client, const kube::ObjectKey& app,
                                                const std::string& selector);

struct Server {
    std::string kind;      // "database", "cache", "sessions" or "queue"
    std::string selector;  // of its pods
    std::string secret;    // the binding, with the application's password
};

// Error: the application has none of that kind.
base::Result<Server> serverOf(const api::ScalableApp& app, const std::string& kind,
                              int64_t cluster = 0);

// Where a client can write.
struct Endpoint {
    std::string pod;
    int64_t port = 0;
};

// All that serve now, in the order of their names; for the database only the primary.
kube::ApiResult<std::vector<Endpoint>> endpointsOf(const Target& target, const Server& server);

// The first of them, as soon as there is one.
base::Result<Endpoint> awaitEndpoint(const Target& target, const Server& server,
                                     std::chrono::seconds timeout);

// The same application, at that cluster of its database. Error: it has no such cluster.
base::Result<Target> atCluster(const Target& target, int64_t cluster);

// Runs a module of the bundle (operator/patroni) in a pod, and returns the JSON that it prints.
base::Result<base::Json> askBundle(const Target& target, const std::string& pod,
                                   const std::string& container, const std::string& module,
                                   const Words& arguments);

}  // namespace cli
