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
        (writesHere(app) && !app.remembered.region.term &&
         !app.remembered.region.writable.has_value())) {
        return std::nullopt;
    }
    return Forwarding{
        .region = app.geo->region,
        .peer = peer->web,
        .members = qualifiedHostOf(app, databaseName(app)) + ":" + std::to_string(kPatroniPort),
        .all = app.geo->forwardsAll,
        .canary = app.web.canary.has_value()};
}

std::string forwardingRules(const Forwarding& forwarding) {
    const auto canary = filled(withoutComments(kLoadbalancerHaproxyForwardCanaryCfg),
                               {{"files", kStaticFileEndings}});
    return filled(withoutComments(kLoadbalancerHaproxyForwardCfg),
                  {{"canary", forwarding.canary ? canary : ""},
                   {"region", forwarding.region},
                   {"readers", forwarding.all ? "region.writes" : "region.reads"}});
}

std::string forwardingBackends(const Forwarding& forwarding) {
    const bool tls = forwarding.peer.starts_with("https:");
    const auto address = forwarding.peer.substr(forwarding.peer.find("//") + 2);
    const auto host = address.substr(0, address.find(':'));
    return filled((forwarding.canary ? withoutComments(kLoadbalancerHaproxyRegionsCanaryCfg) : "") +
                      withoutComments(kLoadbalancerHaproxyRegionsCfg),
                  {{"streamPause", std::string(kLoadbalancerHaproxyStreamPauseCfg)},
                   {"members", forwarding.members},
                   {"peer", address != host ? address : host + (tls ? ":443" : ":80")},
                   {"tls", tls ? " ssl verify required ca-file @system-ca sni str(" + host +
                                     ") check-sni " + host + " verifyhost " + host
                               : ""}}) +
           "\n";
}

}  // namespace plan
