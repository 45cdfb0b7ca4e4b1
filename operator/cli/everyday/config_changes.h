// Brings changed ConfigMaps and Secrets into force. They change no generation of the application, so
// its `Ready` says nothing about them.
//
//   cli::ConfigChanges config(client, key, documents);   // before the documents are applied
//   ... apply ...
//   while (config.awaitsOperator(app)) { ... }
//   auto deployments = config.restartReaders(app);
//
// Thread safety: none. Blocking: requests to the API server.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/client.h"

namespace cli {

// The resourceVersion of each object, by "ConfigMap/NAME" and "Secret/NAME".
using ConfigVersions = std::map<std::string, std::string>;

// Null for a kind other than ConfigMap and Secret.
const kube::ResourceType* configTypeOf(const std::string& kind);

// Of the web pods, the canary and the workers.
kube::ApiResult<std::vector<base::Json>> programDeployments(kube::Client& client,
                                                            const kube::ObjectKey& app);

std::string selectorOfPods(const base::Json& deployment);

// A merge patch that restarts the Deployment. It notes the versions, or the operator would restart
// the pods once more.
base::Json restartWithVersions(const base::Json& deployment, const ConfigVersions& versions);

class ConfigChanges {
  public:
    ConfigChanges(kube::Client& client, kube::ObjectKey app,
                  const std::vector<base::Json>& documents);

    // The operator restarts pods for a ConfigMap a few seconds after its change, which needs no
    // permission of the user. False once it has, or should have.
    bool awaitsOperator(const base::Json& app);

    // Restarts the pods that still have an earlier content of the documents, or warns if the spec
    // forbids that. Returns the Deployments to wait for.
    base::Result<std::vector<std::string>> restartReaders(const base::Json& app);

    bool hasDocuments() const { return !before_.empty(); }

    // Those of the documents' objects whose content was replaced, as "Secret/NAME".
    std::vector<std::string> replaced() const;

  private:
    base::Json read(const std::string& object) const;
    bool isOutdatedIn(const base::Json& deployment, const std::string& object,
                      const base::Json& content) const;
    // Of the objects that it reads, with their present versions.
    ConfigVersions outdatedIn(const base::Json& deployment, const base::Json& app) const;

    kube::Client& client_;
    kube::ObjectKey app_;
    ConfigVersions before_;                        // of the documents; empty text: it did not exist
    std::map<std::string, base::Json> templates_;  // of the Deployments, at that time
    std::set<std::string> earlierPods_;            // by UID, at that time
    std::set<std::string> warnedOf_;               // Deployments; empty text: all of them
    std::optional<std::chrono::steady_clock::time_point> operatorDeadline_;
};

}  // namespace cli
