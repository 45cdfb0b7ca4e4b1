// What several verbs ask the cluster for.
//
//   return cli::withApp(globals, "shop", [&](const cli::NamedApp& app) {
//       auto changed = app.merge({{"spec", {{"management", "Observe"}}}});
//       return changed ? cli::kOk : cli::complainOfApp(app.key, changed.error());
//   });
//
// Thread safety: from any thread. Blocking: one request per kind of child.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "base/json.h"
#include "cli/common/command.h"
#include "kube/client.h"

namespace cli {

struct Children {
    std::vector<base::Json> objects;
    std::set<std::string> forbiddenKinds;  // that the user may not list
};

// Whether the other objects can be planned without reading those of this kind. Kubernetes' roles
// `edit` and `view` may not read Roles.
bool isDispensableKind(const std::string& kind);

// Everything in the cluster that carries the app's label and is its own or its children's, as the
// operator would have it in its caches. A 403 is an error unless the kind is dispensable.
kube::ApiResult<Children> childrenOf(kube::Client& client, const kube::Meta& app);

// Reads one object with the permission to either list or get its kind.
kube::ApiResult<kube::ObjectPtr> listOrGet(kube::Client& client, const kube::ResourceType& type,
                                           const kube::ObjectKey& key);

// For a wait that a 403 ends. `changed`: what the command has done, such as "the spec is changed".
std::string cannotFollow(const std::string& changed, const kube::ApiError& error);

// One line on stderr for a ScalableApp that could not be read or changed; answers the exit code.
int complainOfApp(const kube::ObjectKey& key, const kube::ApiError& error);

// A ScalableApp of the cluster, as it was read.
struct NamedApp {
    kube::Client& client;
    kube::ObjectKey key;
    base::Json json;
    const Session& session;
    base::Json managedFields = base::Json::array();

    // Every edit of the spec goes through these two. They first print on stderr what the next
    // deployment by Helm or a GitOps tool will do to it.
    kube::ApiResult<kube::ObjectPtr> edit(kube::PatchType type, const base::Json& patch) const;
    kube::ApiResult<kube::ObjectPtr> merge(const base::Json& patch) const;
    kube::ApiResult<kube::ObjectPtr> again() const;
};

// Connects, reads the ScalableApp and does `use` with it. Answers the exit code: `use`'s own, or
// another one when there is no such app, and then it is said on stderr.
int withApp(const Globals& globals, const std::string& name,
            const std::function<int(const NamedApp&)>& use);

}  // namespace cli
