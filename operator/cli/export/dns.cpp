#include <arpa/inet.h>

#include <algorithm>

#include "cli/export/export.h"

namespace cli {
namespace {

using base::Json;
using Properties = std::vector<std::pair<const char*, std::string>>;

constexpr int64_t kRecordSeconds = 60;
constexpr int64_t kWholeWeight = 100;

const char* recordTypeOf(const std::string& target) {
    in6_addr bytes{};
    if (inet_pton(AF_INET, target.c_str(), &bytes) == 1) {
        return "A";
    }
    return inet_pton(AF_INET6, target.c_str(), &bytes) == 1 ? "AAAA" : "CNAME";
}

bool isAddress(const std::string& target) {
    return std::string(recordTypeOf(target)) != "CNAME";
}

// ExternalDNS makes address records of such a name, and these may stand at a zone's own name.
bool isCloudFront(const std::string& target) {
    return target.ends_with(".cloudfront.net");
}

// Whether its records hold addresses, so that another record of the same name may not be a CNAME.
bool givesAddresses(const std::string& target) {
    return isAddress(target) || target.ends_with(".amazonaws.com");
}

// "true" makes an A and an AAAA alias, and Route 53 refuses one whose target has no such record.
const char* aliasTo(const std::string& target) {
    if (isAddress(target)) {
        return recordTypeOf(target);
    }
    return givesAddresses(target) ? "true" : "false";
}

Json recordOf(const std::string& name, const std::string& target) {
    return {{"dnsName", name},
            {"recordType", recordTypeOf(target)},
            {"recordTTL", kRecordSeconds},
            {"targets", Json::array({target})}};
}

// One of several records of the same name.
Json recordInSet(const std::string& name, const std::string& target, const std::string& identifier,
                 const Properties& properties) {
    Json out = recordOf(name, target);
    out["setIdentifier"] = identifier;
    for (const auto& [property, value] : properties) {
        out["providerSpecific"].push_back({{"name", property}, {"value", value}});
    }
    return out;
}

Json weightedRecord(const std::string& name, const std::string& target,
                    const std::string& identifier, int64_t weight, Properties more) {
    more.emplace(more.begin(), "aws/weight", std::to_string(weight));
    return recordInSet(name, target, identifier, more);
}

// Route 53 takes addresses or CNAMEs under one name, never both.
bool needCnames(const std::vector<api::CdnProvider>& providers) {
    auto all = [&](bool (*test)(const std::string&)) {
        return std::all_of(providers.begin(), providers.end(),
                           [&](const api::CdnProvider& one) { return test(one.domain); });
    };
    return providers.size() > 1 && !all(isAddress) && !all(isCloudFront);
}

void addProvider(Json& records, const std::string& host, const api::CdnProvider& provider,
                 bool asCname) {
    std::string target = provider.domain;
    Properties more;
    if (asCname) {
        more = {{"alias", "false"}};
        if (isAddress(target)) {
            // A CNAME leads to names only.
            target = "cdn-" + provider.name + "." + host;
            records.push_back(recordOf(target, provider.domain));
        }
    } else if (isCloudFront(target)) {
        // Route 53 takes no record that asks CloudFront for its health, as ExternalDNS's others do.
        more = {{"aws/evaluate-target-health", "false"}};
    }
    records.push_back(weightedRecord(host, target, provider.name, provider.weight, more));
}

void addRegion(Json& records, std::vector<std::string>& notes, const api::Geo& geo,
               const ExportNames& names) {
    bool active = geo.role == api::GeoRole::Active;
    Properties more;
    if (!names.healthCheck.empty()) {
        more = {{"aws/health-check-id", names.healthCheck}};
    }
    // Route 53 leads to weight 0 when the health checks of all other records fail.
    records.push_back(weightedRecord(records.empty() ? names.host : names.origin, names.target,
                                     geo.region, active ? kWholeWeight : 0, more));
    for (auto& note : applying(
             {{!active,
               "geo.role Standby: Route 53 leads here only when the records of all active regions "
               "have a health check that fails: export those with --health-check"},
              {active && names.healthCheck.empty(),
               "failover: Route 53 takes a record without a health check for healthy, so no other "
               "region takes over from this one: make a health check there and give its ID with "
               "--health-check"},
              {!isAddress(names.target),
               "regions: give all of them a host name as --target, or all an address: Route 53 "
               "takes no CNAME beside an address"}})) {
        notes.push_back(std::move(note));
    }
}

// Route 53 answers with the visitor's continent if its record is healthy, and otherwise with the
// default, which leads to any healthy region.
void addContinents(Json& records, std::vector<std::string>& notes, const api::Geo& geo,
                   const ExportNames& names) {
    const std::string host = records.empty() ? names.host : names.origin;
    const std::string any = "any-region." + host;
    const bool active = geo.role == api::GeoRole::Active;
    Properties checked;
    if (!names.healthCheck.empty()) {
        checked = {{"aws/health-check-id", names.healthCheck}};
    }
    records.push_back(
        weightedRecord(any, names.target, geo.region, active ? kWholeWeight : 0, checked));
    for (const auto& region : geo.regions) {
        if (region.name != geo.region || !active) {
            continue;
        }
        for (const auto& continent : region.continents) {
            Properties place = checked;
            place.emplace_back("aws/geolocation-continent-code", continent);
            records.push_back(recordInSet(host, names.target, geo.region + "-" + continent, place));
        }
    }
    // A name has one default, and ExternalDNS lets one cluster own a record.
    if (geo.regions.front().name == geo.region) {
        records.push_back(
            recordInSet(host, any, "default",
                        {{"aws/geolocation-country-code", "*"}, {"alias", aliasTo(names.target)}}));
    }
    for (auto& note : applying(
             {{names.healthCheck.empty(),
               "failover: without a health check, visitors stay with this region when it is down: "
               "make one in Route 53 and give its ID with --health-check"},
              {isAddress(names.target) && geo.regions.front().name == geo.region,
               "alias: the default record needs ExternalDNS 0.22 or later; with an older one, give "
               "a host name as --target"},
              {!isAddress(names.target),
               "regions: give both of them a host name as --target, or both an address: Route 53 "
               "takes no CNAME beside an address"}})) {
        notes.push_back(std::move(note));
    }
}

}  // namespace

base::Result<DnsExport> exportDns(const api::ScalableApp& app, const ExportNames& names) {
    auto records = Json::array();
    std::vector<std::string> notes{
        "weight: as `aws/weight`, which only Route 53 reads; another DNS provider ignores it"};
    if (app.cdn) {
        const auto& providers = app.cdn->providers;
        for (const auto& provider : providers) {
            if (provider.domain.empty()) {
                return base::fail("`cdn.providers` \"" + provider.name +
                                  "\" has no `domain`: put the host name there that the provider "
                                  "gave");
            }
            addProvider(records, names.host, provider, needCnames(providers));
        }
        if (needCnames(providers)) {
            notes.push_back("providers: their records are CNAMEs, so " + names.host +
                            " cannot be the zone's own name");
        }
    }
    if (app.geo && app.geo->dns) {
        if (names.target.empty()) {
            return base::fail(
                "this region's record needs a target: give the address or host name "
                "of this cluster with --target");
        }
        (app.geo->regions.empty() ? addRegion : addContinents)(records, notes, *app.geo, names);
    }
    if (records.empty()) {
        return base::fail("ScalableApp \"" + app.name +
                          "\" has neither `cdn.providers` nor a `geo` with `dns`: there is no "
                          "record to export");
    }
    return DnsExport{.object = {{"apiVersion", "externaldns.k8s.io/v1alpha1"},
                                {"kind", "DNSEndpoint"},
                                {"metadata", {{"name", app.name}, {"namespace", app.namespace_}}},
                                {"spec", {{"endpoints", records}}}},
                     .notes = std::move(notes)};
}

}  // namespace cli
