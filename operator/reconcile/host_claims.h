// Tracks which applications of a namespace serve the same host. An application's Ingress or route
// always has the path "/", so a request to a shared host may reach any of them. Thread-safe.
#pragma once

#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/object.h"

namespace reconcile {

// Returns the application's host names. The set is empty if the application is being deleted, or if
// kSharedHostAnnotation says that it shares its hosts on purpose.
std::set<std::string> claimedHosts(const base::Json& app);

class HostClaims {
  public:
    // Sets the application's hosts. Returns the applications whose sharedBy() result has changed.
    std::vector<kube::ObjectKey> update(const kube::ObjectKey& app, std::set<std::string> hosts);

    // Returns the names of the other applications that claim a host of `app`, by host.
    std::map<std::string, std::set<std::string>> sharedBy(const kube::ObjectKey& app) const;

  private:
    mutable std::mutex mutex_;
    std::map<kube::ObjectKey, std::set<std::string>> hosts_;  // the hosts of each application
    std::map<kube::ObjectKey, std::set<std::string>> apps_;   // app names by namespace and host
};

}  // namespace reconcile
