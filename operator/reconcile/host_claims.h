// Which applications of a namespace serve the same host. An Ingress or route of an application always
// has the path "/", so the controller sends each request to either of them.
//
//   for (const auto& app : claims.update(key, resource)) { enqueue(app); }
//   environment.sharedAddresses = claims.sharedBy(key);
//
// Thread safety: all members from any thread.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/object.h"

namespace reconcile {

// Without those of an application that shares them on purpose, or is being deleted.
std::set<std::string> claimedHosts(const base::Json& app);

class HostClaims {
  public:
    // Returns the applications whose answer from sharedBy() has changed.
    std::vector<kube::ObjectKey> update(const kube::ObjectKey& app, std::set<std::string> hosts);

    // The names of the other applications, by host.
    std::map<std::string, std::set<std::string>> sharedBy(const kube::ObjectKey& app) const;

  private:
    mutable std::mutex mutex_;
    std::map<kube::ObjectKey, std::set<std::string>> hosts_;  // by application
    std::map<kube::ObjectKey, std::set<std::string>> apps_;   // by namespace and host
};

}  // namespace reconcile
