// The exported records as ExternalDNS writes them into Route 53, and where Route 53 then leads to:
// https://docs.aws.amazon.com/Route53/latest/DeveloperGuide/health-checks-how-route-53-chooses-records.html
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "cli/export/export.h"

namespace {

using base::Json;

struct DnsRecord {
    std::string type;
    std::string target;
    int64_t weight = 1;
    std::string healthCheck = {};
};

using DnsZone = std::multimap<std::string, DnsRecord>;

std::string propertyOf(const Json& endpoint, const std::string& name) {
    for (const auto& property : base::arrayAt(endpoint, "/providerSpecific")) {
        if (property["name"] == name) {
            return property["value"].get<std::string>();
        }
    }
    return "";
}

// ExternalDNS makes an address record of a CNAME to AWS, unless `alias` says no.
void writeRecords(DnsZone& zone, const cli::DnsExport& made) {
    for (const auto& endpoint : made.object["spec"]["endpoints"]) {
        auto target = endpoint["targets"][0].get<std::string>();
        auto type = endpoint["recordType"].get<std::string>();
        bool atAws = target.ends_with(".cloudfront.net") || target.ends_with(".amazonaws.com");
        if (type == "CNAME" && atAws && propertyOf(endpoint, "alias") != "false") {
            type = "A";
            EXPECT_EQ(target.ends_with(".cloudfront.net"),
                      propertyOf(endpoint, "aws/evaluate-target-health") == "false")
                << "Route 53 refuses to evaluate CloudFront";
        }
        auto weight = propertyOf(endpoint, "aws/weight");
        zone.emplace(endpoint["dnsName"].get<std::string>(),
                     DnsRecord{.type = type,
                               .target = target,
                               .weight = weight.empty() ? 1 : std::stoll(weight),
                               .healthCheck = propertyOf(endpoint, "aws/health-check-id")});
    }
}

// Where a name leads to in the end, while these health checks fail.
std::set<std::string> ledTo(const DnsZone& zone, const std::string& name,
                            const std::set<std::string>& failing = {}) {
    auto [begin, end] = zone.equal_range(name);
    if (begin == end) {
        return {name};
    }
    std::map<bool, std::set<std::string>> byWeight;
    for (auto record = begin; record != end; ++record) {
        if (!failing.contains(record->second.healthCheck)) {
            byWeight[record->second.weight > 0].merge(ledTo(zone, record->second.target, failing));
        }
    }
    return byWeight[true].empty() ? byWeight[false] : byWeight[true];
}

// Route 53 refuses a record where there is a CNAME of the same name, and the other way round.
void expectAccepted(const DnsZone& zone) {
    for (const auto& [name, record] : zone) {
        auto [begin, end] = zone.equal_range(name);
        EXPECT_TRUE(std::all_of(begin, end, [&, cname = record.type == "CNAME"](const auto& other) {
            return (other.second.type == "CNAME") == cname;
        })) << name;
    }
}

api::ScalableApp appWithProviders(const std::vector<std::string>& domains) {
    api::ScalableApp out;
    out.name = "shop";
    out.cdn.emplace();
    for (const auto& domain : domains) {
        out.cdn->providers.push_back(
            {.name = "p" + std::to_string(out.cdn->providers.size()), .domain = domain});
    }
    return out;
}

TEST(ExportedRecords, LeadToProvidersOfEveryKindAtOnce) {
    const char* cloudFront = "d1.cloudfront.net";
    const char* fastly = "shop.global.ssl.fastly.net";
    const char* google = "203.0.113.9";
    const std::vector<std::vector<std::string>> choices{{cloudFront},
                                                        {google},
                                                        {cloudFront, "d2.cloudfront.net"},
                                                        {google, "203.0.113.10"},
                                                        {cloudFront, fastly},
                                                        {cloudFront, google},
                                                        {google, fastly, cloudFront}};
    for (const auto& domains : choices) {
        auto made = cli::exportDns(appWithProviders(domains),
                                   {.host = "shop.example", .origin = "", .target = ""});
        ASSERT_TRUE(made) << made.error().message;
        DnsZone zone;
        writeRecords(zone, *made);
        expectAccepted(zone);
        EXPECT_EQ(ledTo(zone, "shop.example"),
                  std::set<std::string>(domains.begin(), domains.end()));
        bool cnames = zone.find("shop.example")->second.type == "CNAME";
        EXPECT_EQ(testing::Matches(testing::Contains(testing::HasSubstr("the zone's own name")))(
                      made->notes),
                  cnames);
    }
}

TEST(ExportedRecords, ARegionThatStandsByTakesOverWhenTheCheckOfTheActiveOneFails) {
    api::ScalableApp app;
    app.name = "shop";
    app.geo = api::Geo{.role = api::GeoRole::Active, .region = "eu-1"};
    cli::ExportNames active{
        .host = "shop.example", .origin = "", .target = "192.0.2.1", .healthCheck = "check-1"};
    auto checked = cli::exportDns(app, active);
    active.healthCheck.clear();
    auto unchecked = cli::exportDns(app, active);
    app.geo = api::Geo{.role = api::GeoRole::Standby, .region = "us-1"};
    auto standby =
        cli::exportDns(app, {.host = "shop.example", .origin = "", .target = "192.0.2.2"});
    ASSERT_TRUE(checked && unchecked && standby);

    DnsZone zone;
    writeRecords(zone, *checked);
    writeRecords(zone, *standby);
    expectAccepted(zone);
    EXPECT_EQ(ledTo(zone, "shop.example"), std::set<std::string>{"192.0.2.1"});
    EXPECT_EQ(ledTo(zone, "shop.example", {"check-1"}), std::set<std::string>{"192.0.2.2"});

    auto aboutChecks = testing::Contains(testing::HasSubstr("--health-check"));
    EXPECT_THAT(unchecked->notes, aboutChecks);
    EXPECT_THAT(standby->notes, aboutChecks);
    EXPECT_THAT(checked->notes, testing::Not(aboutChecks));
}

}  // namespace
