#include "cli/common/lookup.h"

#include <iostream>
#include <memory>

#include "api/labels.h"
#include "cli/common/deployers.h"
#include "plan/plan.h"
#include "reconcile/observe.h"
#include "reconcile/resources.h"
#include "runtime/store.h"

namespace cli {
namespace {

// Authorization comes before routing: of a kind that the cluster does not have, whoever may not
// read it hears that it is forbidden.
bool isHidden(const kube::ApiError& error) {
    return error.is(kube::ErrorKind::NotFound) || error.is(kube::ErrorKind::Forbidden);
}

}  // namespace

kube::ApiResult<std::vector<base::Json>> childrenOf(kube::Client& client, const kube::Meta& app) {
    std::vector<std::unique_ptr<runtime::Store>> stores;
    reconcile::Observer observer;
    kube::ListOptions options;
    options.namespace_ = app.key.namespace_;
    const auto ofApp = std::string(api::kAppLabel) + "=" + app.key.name;
    for (const auto* types : {&reconcile::childTypes(), &reconcile::optionalTypes()}) {
        bool optional = types == &reconcile::optionalTypes();
        for (const auto& type : *types) {
            options.labelSelector = reconcile::childSelector(type, ofApp);
            auto list = client.list(type, options, {});
            // A role that was written for an earlier plugin does not include the release store.
            if (!list && (optional || type.kind == plan::kReleaseStoreKind) &&
                isHidden(list.error())) {
                continue;
            }
            if (!list) {
                return base::failWith(list.error());
            }
            auto& store = stores.emplace_back(std::make_unique<runtime::Store>());
            observer.watch(type, "", *store);
            for (const auto& object : list->items) {
                store->upsert(object);
            }
        }
    }
    return reconcile::treesOf(observer.family(app));
}

int complainOfApp(const kube::ObjectKey& key, const kube::ApiError& error) {
    if (error.is(kube::ErrorKind::NotFound)) {
        return complain("no ScalableApp \"" + key.name + "\" in namespace " + key.namespace_ +
                            ": choose another with -n, or see: kubectl get scalableapps -A",
                        kFailed);
    }
    return complain(error.str(), kFailed);
}

kube::ApiResult<kube::ObjectPtr> NamedApp::edit(kube::PatchType type,
                                                const base::Json& patch) const {
    auto out = client.patch(reconcile::scalableApps(), key, type, patch, {});
    if (out) {
        for (const auto& note : notesForDeployers(managedFields, json, (*out)->json())) {
            std::cerr << "note: " << note << '\n';
        }
    }
    return out;
}

kube::ApiResult<kube::ObjectPtr> NamedApp::merge(const base::Json& patch) const {
    return edit(kube::PatchType::MergePatch, patch);
}

kube::ApiResult<kube::ObjectPtr> NamedApp::again() const {
    return client.get(reconcile::scalableApps(), key, {});
}

int withApp(const Globals& globals, const std::string& name,
            const std::function<int(const NamedApp&)>& use) {
    auto session = connect(globals);
    if (!session) {
        return complain(session.error().message);
    }
    NamedApp app{.client = *session->client,
                 .key = {session->namespace_, name},
                 .json = {},
                 .session = *session};
    // As text, because the client drops `managedFields` from the objects that it returns.
    const auto& type = reconcile::scalableApps();
    const auto text = app.client.getRaw(type.path(app.key), {});
    if (!text) {
        return complainOfApp(app.key, text.error());
    }
    if (const auto whole = base::parseJson(*text)) {
        app.managedFields = base::arrayAt(*whole, "/metadata/managedFields");
    }
    auto found = kube::Object::parse(*text, type.apiVersion(), type.kind);
    if (!found) {
        return complainOfApp(app.key, found.error());
    }
    app.json = (*found)->json();
    return use(app);
}

}  // namespace cli
