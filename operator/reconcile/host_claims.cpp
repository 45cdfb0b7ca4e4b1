#include "reconcile/host_claims.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "api/object.h"
#include "plan/common/annotations.h"
#include "plan/routing.h"

namespace reconcile {

std::set<std::string> claimedHosts(const base::Json& app) {
    const auto exposure = base::viewAt(app, "/spec/loadBalancer/exposure");
    if ((exposure != "Ingress" && exposure != "Gateway") || api::isDeleting(app) ||
        plan::annotationOf(app, plan::kSharedHostAnnotation) == "true") {
        return {};
    }
    std::set<std::string> out{base::textAt(app, "/spec/loadBalancer/host")};
    for (const auto& host : base::arrayAt(app, "/spec/loadBalancer/hosts")) {
        out.insert(base::textAt(host, ""));
    }
    out.erase("");
    return out;
}

std::vector<kube::ObjectKey> HostClaims::update(const kube::ObjectKey& app,
                                                std::set<std::string> hosts) {
    const std::lock_guard lock(mutex_);
    std::vector<std::string> changed;
    std::ranges::set_symmetric_difference(hosts_[app], hosts, std::back_inserter(changed));
    std::set<kube::ObjectKey> affected;
    for (const auto& host : changed) {
        const kube::ObjectKey key{app.namespace_, host};
        auto& names = apps_[key];
        names.insert(app.name);
        if (names.size() > 1) {
            for (const auto& name : names) {
                affected.insert({app.namespace_, name});
            }
        }
        if (!hosts.contains(host)) {
            names.erase(app.name);
        }
        if (names.empty()) {
            apps_.erase(key);
        }
    }
    if (hosts.empty()) {
        hosts_.erase(app);
    } else {
        hosts_[app] = std::move(hosts);
    }
    return {affected.begin(), affected.end()};
}

std::map<std::string, std::set<std::string>> HostClaims::sharedBy(
    const kube::ObjectKey& app) const {
    const std::lock_guard lock(mutex_);
    std::map<std::string, std::set<std::string>> out;
    const auto own = hosts_.find(app);
    if (own == hosts_.end()) {
        return out;
    }
    for (const auto& host : own->second) {
        auto others = apps_.at({app.namespace_, host});
        others.erase(app.name);
        if (!others.empty()) {
            out[host] = std::move(others);
        }
    }
    return out;
}

}  // namespace reconcile
