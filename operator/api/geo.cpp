#include "api/geo.h"

#include <algorithm>

#include "api/pattern.h"

namespace api {
namespace {

constexpr int64_t kLastTerm = 1'000'000'000;
constexpr const char* kRegionPattern = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";
constexpr const char* kRegionRule =
    "must consist of lower-case letters, digits or '-', and begin and end with a letter or digit";

std::string addressPattern(const char* scheme, bool needsPort) {
    return std::string("^") + scheme +
           "[a-z0-9]([-.a-z0-9]*[a-z0-9])?(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|"
           "65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))" +
           (needsPort ? "$" : "?$");
}

void readRegion(Fields& item, Region& out) {
    item.requiredText("name", out.name, {1, 63}, "name the region", "Name of the region.");
    requirePattern(item, "name", out.name, kRegionPattern, kRegionRule);
    item.naming(Names::Host)
        .requiredText("database", out.database, {1, 260}, "give the address of its `geo.service`",
                      "Where the other region reaches this one's `service`: HOST:PORT.");
    requirePattern(item, "database", out.database, addressPattern("", true).c_str(),
                   "must be a lower-case host name or an IPv4 address, and a port, such as "
                   "db.east.example.com:5432");
    item.naming(Names::Host)
        .texts("clusters", out.clusters, kMostClusters - 1, 260,
               "With `database.sharding`: the same for cluster 1, 2 and so on.");
    requirePatternOfItems(item, "clusters", out.clusters, addressPattern("", true).c_str(),
                          "must be a list of HOST:PORT, such as db1.east.example.com:5432");
    item.naming(Names::Host)
        .requiredText("web", out.web, {1, 268}, "give the URL of its entry point",
                      "URL to which the other region forwards requests. A host name must be fully "
                      "qualified.");
    requirePattern(item, "web", out.web, addressPattern("https?://", false).c_str(),
                   "must be a lower-case URL without a path, such as https://east.example.com");
    item.words("continents", out.continents, {"AF", "AN", "AS", "EU", "NA", "OC", "SA"},
               "Continents whose visitors `export dns` sends to this region.");
}

void readPrimary(Fields& from, PrimaryRegion& out) {
    from.requiredText("region", out.region, {1, 63}, "name the region that writes",
                      "The region that takes writes.");
    from.integer("term", out.term, 1, kLastTerm,
                 "Raise it with every change of `region`. The higher term wins over an older "
                 "manifest.");
    from.integer("forceTerm", out.forceTerm, 1, kLastTerm,
                 "If equal to `term`, `region` takes over without a handover, and lacks the "
                 "writes that it has not received.");
    from.integer("discardTerm", out.discardTerm, 1, kLastTerm,
                 "If equal to `term`, a fenced region discards the rows that only it has, and "
                 "follows again.");
    from.rule(out.forceTerm.value_or(0) <= out.term && out.discardTerm.value_or(0) <= out.term,
              "`forceTerm` and `discardTerm` must not be greater than `term`",
              {"(!has(self.forceTerm) || self.forceTerm <= self.term) && (!has(self.discardTerm) "
               "|| self.discardTerm <= self.term)"});
    from.serverRule(
        "`term` may only rise, and must rise when `region` changes: to go back, name the former "
        "region with a higher term",
        {"self.term > oldSelf.term || (self.term == oldSelf.term && self.region == "
         "oldSelf.region)"});
}

void readService(Fields& from, RegionService& out) {
    from.oneOf("type", out.type, {"ClusterIP", "NodePort", "LoadBalancer"},
               "Type of the Service. `ClusterIP` is for a network that connects the clusters.");
    from.texts("sourceRanges", out.sourceRanges, 32, 43,
               "CIDRs of the other region, which a `LoadBalancer` admits.");
    from.rule((out.type == "LoadBalancer") == !out.sourceRanges.empty(),
              "`type: LoadBalancer` needs `sourceRanges`, and no other type may have them: the "
              "database must not be open to everyone",
              {"(self.type == 'LoadBalancer') == (has(self.sourceRanges) && "
               "size(self.sourceRanges) > 0)"});
    from.integer("nodePort", out.nodePort, 1, 65535,
                 "Port on the nodes. Defaults to a free one. Each further cluster of shards adds "
                 "its number.");
    from.rule(out.type != "ClusterIP" || !out.nodePort,
              "`nodePort` needs the `type` NodePort or LoadBalancer",
              {"self.type != 'ClusterIP' || !has(self.nodePort)"});
    readAnnotations(from, out.annotations,
                    "Annotations of the Service. `{cluster}` in a value becomes the number of the "
                    "cluster of shards.");
}

void checkRegions(Fields& from, const Geo& geo) {
    const auto& all = geo.regions;
    auto isListed = [&](const std::string& name) {
        return std::ranges::find(all, name, &Region::name) != all.end();
    };
    from.rule(all.empty() ? geo.primary.region.empty()
                          : isListed(geo.region) && isListed(geo.primary.region),
              "`regions` needs `primary`, and must list both `region` and `primary.region`",
              {"has(self.regions) ? has(self.primary) && self.regions.exists(one, one.name == "
               "self.region) && self.regions.exists(one, one.name == self.primary.region) : "
               "!has(self.primary)"});
    from.rule(all.size() < 2 || (all[0].database != all[1].database && all[0].web != all[1].web),
              "each of `regions` needs its own `database` and `web`",
              {"!has(self.regions) || size(self.regions) < 2 || (self.regions[0].database != "
               "self.regions[1].database && self.regions[0].web != self.regions[1].web)"});
    from.rule(all.size() < 2 || std::ranges::find_first_of(all[0].continents, all[1].continents) ==
                                    all[0].continents.end(),
              "a continent may only be in one of `regions`: remove it from the other",
              {"!has(self.regions) || size(self.regions) < 2 || !has(self.regions[0].continents) "
               "|| !has(self.regions[1].continents) || !self.regions[0].continents.exists(one, one "
               "in self.regions[1].continents)"});
}

void readRegions(Fields& from, Geo& out) {
    from.list("regions", out.regions, {.most = 2, .key = "name", .least = 1},
              "The regions that share the database. One writes, and the other follows it "
              "asynchronously. Adding this field replaces the database's members one at a time.",
              readRegion);
    from.object("primary", "Which of `regions` takes writes.",
                [&](Fields& primary) { readPrimary(primary, out.primary); });
    from.object("service", "How the database's write Service is exposed to the other region.",
                [&](Fields& service) { readService(service, out.service); });
    from.oneOf(
        "forward", out.forward,
        {{"Writes", Forward::Writes}, {"All", Forward::All}, {"ByMethod", Forward::ByMethod}},
        "Which requests a standby region forwards to the primary region. `ByMethod` forwards all "
        "but GET and HEAD, and those with a Cookie or Authorization header. `Writes` forwards the "
        "same, and every request if the application has a `cache` or a `queue`, because a GET can "
        "write to those.");
    checkRegions(from, out);
}

}  // namespace

const Region* peerOf(const std::optional<Geo>& geo) {
    if (!geo) {
        return nullptr;
    }
    const auto found = std::ranges::find_if(
        geo->regions, [&](const Region& one) { return one.name != geo->region; });
    return found == geo->regions.end() ? nullptr : &*found;
}

void readGeo(Fields& spec, std::optional<Geo>& out) {
    spec.object(
        "geo", out,
        "Role of this cluster among several that run the same application. Without `regions`, it "
        "is used only for exports, and the clusters do not communicate.",
        [&](Fields& from, Geo& geo) {
            from.oneOf("role", geo.role,
                       {{"Active", GeoRole::Active}, {"Standby", GeoRole::Standby}},
                       "`Active` receives its share of the traffic. `Standby` receives none while "
                       "an active cluster is serving.");
            from.requiredText("region", geo.region, {1, 63}, "name the region of this cluster",
                              "Region of this cluster. Must be unique among the clusters.");
            requirePattern(from, "region", geo.region, kRegionPattern, kRegionRule);
            from.oneOf("dns", geo.dns, {{"None", false}, {"DNSEndpoint", true}},
                       "Export format of the cluster's DNS record. `DNSEndpoint` is the "
                       "ExternalDNS resource.");
            readRegions(from, geo);
        });
}

void checkWithRegions(Fields& spec, const std::optional<Geo>& geo,
                      const std::optional<Database>& database, const LoadBalancer& loadBalancer) {
    spec.rule(!hasRegions(geo) || (database && loadBalancer.algorithm),
              "`geo.regions` needs a `database` that the operator runs, and "
              "`loadBalancer.algorithm`, because HAProxy forwards the writes",
              {"!has(self.geo) || !has(self.geo.regions) || (has(self.database) && "
               "!has(self.database.external) && has(self.loadBalancer) && "
               "has(self.loadBalancer.algorithm))"});
    const bool single = !geo || geo->regions.size() < 2 || !database;
    spec.rule(
        single || !(database->import || database->restore),
        "a second region may not be combined with `import` or `restore` "
        "of `database`: remove that field, or keep one entry in `geo.regions`",
        {"!has(self.geo) || !has(self.geo.regions) || size(self.geo.regions) < 2 || "
         "!has(self.database) || !(has(self.database.__import__) || has(self.database.restore))"});
    const int64_t clusters = database && database->sharding ? database->sharding->clusters : 1;
    const auto listsAll = [&](const Region& one) {
        return std::ssize(one.clusters) + 1 >= clusters;
    };
    spec.rule(
        single || std::ranges::all_of(geo->regions, listsAll),
        "each of `geo.regions` needs an address in `clusters` for each of "
        "`database.sharding.clusters` after the first: add them",
        {"!has(self.geo) || !has(self.geo.regions) || size(self.geo.regions) < 2 || "
         "!has(self.database) || !has(self.database.sharding) || self.geo.regions.all(one, "
         "(has(one.clusters) ? size(one.clusters) : 0) + 1 >= self.database.sharding.clusters)"});
}

void protectRegions(Fields& root) {
    root.serverRule(
        "`geo.regions` may not be removed, and `geo.region` may not change with it: to leave the "
        "other region, remove only its entry",
        {"!has(oldSelf.spec.geo) || !has(oldSelf.spec.geo.regions) || (has(self.spec.geo) && "
         "has(self.spec.geo.regions) && self.spec.geo.region == oldSelf.spec.geo.region)"});
}

}  // namespace api
