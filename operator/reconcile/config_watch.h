// Which versions the Secrets and ConfigMaps have that pods run with. Of them only the metadata is
// asked for, and nothing as long as no app uses any.
//
//   ConfigWatch watch({.secrets = false}, startInformer, wake);
//   environment.configVersions = watch.versionsFor(app);     // {"ConfigMap/shop": "12"}
//
// Secrets are watched only where the operator was told to: whoever may watch them may read them.
// Thread safety: all members from any thread.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "kube/object.h"
#include "kube/resource.h"
#include "runtime/store.h"

namespace reconcile {

class ConfigWatch {
  public:
    // Watches that kind from now on, and answers its stores, one for each namespace that is watched.
    // `users`: the apps that a change of one of them concerns.
    using Users = std::function<std::vector<kube::ObjectKey>(const kube::Meta& changed)>;
    using Start =
        std::function<std::vector<const runtime::Store*>(const kube::ResourceType&, Users users)>;

    ConfigWatch(bool secrets, Start start) : secrets_(secrets), start_(std::move(start)) {}

    // Those that are there and that are known.
    std::map<std::string, std::string> versionsFor(const api::ScalableApp& app);

    // Those of the ConfigMaps in `needed` that are known not to exist. A change of one concerns `app`.
    std::set<std::string> missing(const kube::ObjectKey& app, std::set<std::string> needed);
    // To reconcile once the first list is complete, which names no ConfigMap that is missing.
    std::vector<kube::ObjectKey> appsThatNeedConfig();

  private:
    const std::vector<const runtime::Store*>& storesOf(const std::string& kind);
    std::vector<kube::ObjectKey> usersOf(const std::string& kind, const kube::ObjectKey& object);

    const bool secrets_;
    const Start start_;
    std::mutex mutex_;
    std::map<std::string, std::vector<const runtime::Store*>> stores_;  // by kind
    std::map<kube::ObjectKey, std::set<std::string>> uses_;             // by app
    std::map<kube::ObjectKey, std::set<std::string>> needs_;            // likewise
};

}  // namespace reconcile
