#include "plan/loadbalancer/haproxy/regions.h"

#include "plan/common/filled.h"
#include "plan/common/names.h"
#include "plan/common/region.h"
#include "plan/database/bundle.h"
#include "plan/loadbalancer/haproxy/canary.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::optional<Forwarding> forwardingOf(const api::ScalableApp& app) {
    const auto* peer = api::peerOf(app.geo);
    if (!app.geo || peer == nullptr ||
        (writesHere(app) && !app.status.geo->term && !app.status.geo->writable.has_value())) {
        return std::nullopt;
    }
    return Forwarding{
        .region = app.geo->region,
        .peer = peer->web,
        .members = qualifiedHostOf(app, databaseName(app)) + ":" + std::to_string(kPatroniPort),
        .all = app.geo->forward == api::Forward::All,
        .canary = app.web.canary.has_value(),
        .readsCanWrite = app.geo->forward == api::Forward::Writes && (app.cache || app.queue),
        .awaitsFlush = app.cache.has_value()};
}

base::Json regionKeyVariables(const api::ScalableApp& app) {
    // Requests that are forwarded to the other region are signed with a key that derives from a
    // seed: the password of the database user `rewind`, which both regions share and never rotate.
    // The seed is SHARED_SEED if the other region's Secret was copied here, and otherwise OWN_SEED.
    const auto variable = [](const char* name, const std::string& secret) {
        const base::Json key{{"name", secret}, {"key", "rewind"}, {"optional", true}};
        return base::Json{{"name", name}, {"valueFrom", {{"secretKeyRef", key}}}};
    };
    return base::Json::array({variable("SHARED_SEED", regionsSecretName(app)),
                              variable("OWN_SEED", databaseSecretName(app))});
}

std::string forwardingRules(const Forwarding& forwarding, bool knowsVisitor) {
    const auto visitor = withoutComments(kLoadbalancerHaproxyForwardVisitorCfg);
    const auto canary = filled(withoutComments(kLoadbalancerHaproxyForwardCanaryCfg),
                               {{"files", kStaticFileEndings}});
    const auto stores = withoutComments(kLoadbalancerHaproxyForwardStoresCfg);
    return std::string(forwarding.awaitsFlush ? kLoadbalancerHaproxyTakeoverCfg : "") +
           filled(withoutComments(kLoadbalancerHaproxyForwardCfg),
                  {{"canary", forwarding.canary ? canary : ""},
                   {"stores", forwarding.readsCanWrite ? stores : ""},
                   {"region", forwarding.region},
                   {"visitor", knowsVisitor ? visitor : ""},
                   {"readers", forwarding.all ? "region.writes" : "region.reads"}});
}

std::string forwardingBackends(const Forwarding& forwarding) {
    const bool tls = forwarding.peer.starts_with("https:");
    const auto address = forwarding.peer.substr(forwarding.peer.find("//") + 2);
    const auto host = address.substr(0, address.find(':'));
    std::string backends;
    backends += forwarding.canary ? kLoadbalancerHaproxyRegionsCanaryCfg : "";
    backends += forwarding.readsCanWrite ? kLoadbalancerHaproxyRegionsStoresCfg : "";
    backends += forwarding.awaitsFlush ? kLoadbalancerHaproxyRegionsTakeoverCfg : "";
    backends += kLoadbalancerHaproxyRegionsCfg;
    return filled(withoutComments(backends),
                  {{"streamPause", std::string(kLoadbalancerHaproxyStreamPauseCfg)},
                   {"members", forwarding.members},
                   {"peer", address != host ? address : host + (tls ? ":443" : ":80")},
                   {"tls", tls ? " ssl verify required ca-file @system-ca sni str(" + host +
                                     ") check-sni " + host + " verifyhost " + host
                               : ""}}) +
           "\n";
}

}  // namespace plan
