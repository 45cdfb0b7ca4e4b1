// What is exported, carried out as each provider does it: who gets whose answer, and for how long.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/cdn_models.h"
#include "cli/common/yaml.h"
#include "cli/export/export.h"

namespace {

using cdn_test::Answer;
using cdn_test::Key;
using cdn_test::Request;

const cli::ExportNames kEdgeNames{
    .host = "shop.example", .origin = "origin.shop.example", .target = ""};

api::ScalableApp appWithPaths(const std::string& paths) {
    auto documents = cli::parseYaml(
        "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\n"
        "metadata: {name: shop, namespace: ns}\n"
        "spec:\n  web: {image: 'shop:1'}\n  cdn:\n    paths:\n" +
        paths);
    EXPECT_TRUE(documents) << documents.error().message;
    auto out = api::parseScalableApp(documents->front().value);
    EXPECT_TRUE(out) << out.error().message;
    return *out;
}

using KeyOf = Key (*)(const api::ScalableApp&, const Request&);

struct Provider {
    const char* name;
    KeyOf keyOf;
};

const Provider kProviders[] = {
    {"Cloudflare",
     [](const api::ScalableApp& app, const Request& request) {
         return cdn_test::cloudflareKey(cli::cloudflareRules(app, kEdgeNames), request);
     }},
    {"CloudFront",
     [](const api::ScalableApp& app, const Request& request) {
         return cdn_test::cloudFrontKey(cli::cloudFrontConfig(app, kEdgeNames), request);
     }},
    {"Fastly",
     [](const api::ScalableApp& app, const Request& request) {
         return cdn_test::fastlyKey(cli::fastlyVcl(app, kEdgeNames), request);
     }},
    {"GoogleCloud",
     [](const api::ScalableApp& app, const Request& request) {
         return cdn_test::googleCloudKey(cli::googleCloudConfig(app, kEdgeNames), request);
     }},
};

Key ofOurEdge(const api::ScalableApp& app, const Request& request) {
    return cdn_test::edgeKey(*app.cdn, request);
}

std::string requestText(const Request& request) {
    std::string out = request.path + "?" + request.query;
    for (const auto& [name, value] : request.headers) {
        out += " " + name + ": " + value;
    }
    return out;
}

// "A | B" where who asks B may get the answer to A.
std::vector<std::string> sharedAnswers(const api::ScalableApp& app, KeyOf keyOf,
                                       const std::vector<Request>& requests) {
    std::vector<Key> keys;
    for (const auto& request : requests) {
        keys.push_back(keyOf(app, request));
    }
    std::vector<std::string> out;
    for (size_t i = 0; i < requests.size(); ++i) {
        for (size_t j = i + 1; j < requests.size(); ++j) {
            if (keys[i] && keys[i] == keys[j]) {
                out.push_back(requestText(requests[i]) + " | " + requestText(requests[j]));
            }
        }
    }
    return out;
}

TEST(ExportedRules, GiveAnAnswerToWhomOurEdgesGiveIt) {
    auto app = appWithPaths(R"(
      - {match: "/static/*", ttlSeconds: 86400, cacheKey: {headers: [X-Region], query: [v, size]}}
      - {match: "/search*", ttlSeconds: 60}
      - {match: "/account*", ttlSeconds: 0}
      - {match: "/api/*", ttlSeconds: 5, cacheKey: {headers: [Host, X-Tenant]}}
      - {match: "/*", ttlSeconds: 5, cacheKey: {headers: [X-Lang], query: []}}
)");
    const std::vector<Request> requests{
        {"/static/a.css", "v=1"},
        {"/static/a.css", "v=2"},
        {"/static/a.css", "v=1&utm=mail"},
        {"/static/a.css", "v=1", {{"X-Region", "eu"}}},
        {"/static/a.css", "v=1", {{"X-Tenant", "t1"}}},
        {"/search", "q=a"},
        {"/search", "q=b"},
        {"/search", "q=a", {{"Cookie", "seen=1"}}},
        {"/search", "q=a", {{"X-Lang", "de"}}},
        {"/search", "q=a", {{"Authorization", "Basic YTph"}}},
        {"/search", "q=a", {{"Authorization", "Basic Yjpi"}}},
        {"/account", ""},
        {"/account", "", {{"Cookie", "session=1"}}},
        {"/api/orders", "", {{"X-Tenant", "t1"}}},
        {"/api/orders", "", {{"X-Tenant", "t2"}}},
        {"/api/orders", "", {{"X-Tenant", "t2"}, {"X-Region", "eu"}}},
        {"/", ""},
        {"/", "page=2"},
        {"/", "page=2", {{"X-Lang", "de"}}},
    };
    auto ours = sharedAnswers(app, ofOurEdge, requests);
    EXPECT_THAT(ours, testing::Contains("/search?q=a | /search?q=a Cookie: seen=1"));
    EXPECT_THAT(ours, testing::Not(testing::Contains("/search?q=a | /search?q=b")));
    for (const auto& provider : kProviders) {
        EXPECT_EQ(sharedAnswers(app, provider.keyOf, requests), ours) << provider.name;
    }
}

// Google Cloud has no rule for some, others no key for all cookies.
TEST(ExportedRules, GiveNobodyWhatOurEdgesWouldNot) {
    const std::vector<Request> requests{
        {"/shops/1/basket", "", {{"Cookie", "session=1"}}},
        {"/shops/1/basket", "", {{"Cookie", "session=2"}}},
        {"/a.css", "v=1"},
        {"/a.css", "v=2"},
        {"/a.css", "v=2", {{"X-Region", "eu"}}},
        {"/me", "", {{"Cookie", "session=1"}}},
        {"/me", "", {{"Cookie", "session=2"}}},
        {"/me", "", {{"Authorization", "Basic YTph"}}},
        {"/me", "", {{"Authorization", "Basic Yjpi"}}},
    };
    for (const char* paths :
         {R"([{match: "/shops/*/basket", ttlSeconds: 0}, {match: "/*", ttlSeconds: 5}])",
          R"([{match: "/*.css", ttlSeconds: 60, cacheKey: {headers: [X-Region]}},
              {match: "/shops/*/basket", ttlSeconds: 0},
              {match: "/*", ttlSeconds: 5, cacheKey: {query: []}}])",
          R"([{match: "/me", ttlSeconds: 5, cacheKey: {headers: [Cookie, Authorization]}},
              {match: "/shops/*", ttlSeconds: 5, cacheKey: {headers: [cookie]}}])"}) {
        auto app = appWithPaths(std::string("      ") + paths + "\n");
        auto ours = sharedAnswers(app, ofOurEdge, requests);
        for (const auto& provider : kProviders) {
            EXPECT_THAT(ours, testing::IsSupersetOf(sharedAnswers(app, provider.keyOf, requests)))
                << provider.name << " with " << paths;
        }
    }
}

TEST(ExportedRules, CloudflareKeepsWhatIsForAllAndNothingElse) {
    auto app = appWithPaths(R"(
      - {match: "/news*", ttlSeconds: 60, negativeTTLSeconds: 0}
      - {match: "/*", ttlSeconds: 3600, negativeTTLSeconds: 20}
)");
    auto rules = cli::cloudflareRules(app, kEdgeNames);
    auto answerRules = cli::cloudflareAnswerRules(app, kEdgeNames);
    auto seconds = [&](const Request& request, const Answer& answer) {
        return cdn_test::cloudflareSeconds(rules, answerRules, request, answer);
    };
    EXPECT_EQ(seconds({"/news"}, {}), 60);
    EXPECT_EQ(seconds({"/"}, {}), 3600);
    EXPECT_EQ(seconds({"/"}, {.cacheControl = "max-age=5, s-maxage=9"}), 3600);
    EXPECT_EQ(seconds({"/"}, {.status = 404}), 20);
    EXPECT_EQ(seconds({"/news"}, {.status = 404}), 0);
    EXPECT_EQ(seconds({"/"}, {.status = 500}), 0);
    Request visitor{"/", "", {{"Cookie", "session=1"}}};
    Request authorised{"/", "", {{"Authorization", "Basic YTph"}}};
    EXPECT_EQ(seconds(visitor, {}), 0) << "it may be for this visitor";
    EXPECT_EQ(seconds(authorised, {}), 0);
    for (const auto& rulesForAnswers : {answerRules, base::Json()}) {
        for (const char* own : {"private", "private, max-age=60", "no-store", "no-cache"}) {
            EXPECT_EQ(
                cdn_test::cloudflareSeconds(rules, rulesForAnswers, {"/"}, {.cacheControl = own}),
                0)
                << own;
        }
        EXPECT_EQ(cdn_test::cloudflareSeconds(rules, rulesForAnswers, {"/"}, {.setsCookie = true}),
                  0);
    }
    EXPECT_EQ(cdn_test::cloudflareSeconds(rules, {}, {"/"}, {.cacheControl = "max-age=5"}), 5)
        << "the origin's word, until the second ruleset is there";
}

TEST(ExportedRules, StoreNoResponseThatWasFetchedWithCredentials) {
    const auto app = appWithPaths(R"(
      - {match: "/*/*/*.jpg", ttlSeconds: 60, cacheKey: {headers: [X-Tenant]}}
      - {match: "/fixed/*", ttlSeconds: 60, cacheKey: {headers: [X-Tenant]}}
      - {match: "/*", ttlFromOrigin: true, cacheKey: {headers: [X-Tenant]}}
)");
    const auto rules = cli::cloudflareRules(app, kEdgeNames);
    const auto answerRules = cli::cloudflareAnswerRules(app, kEdgeNames);
    const Answer shared{.cacheControl = "max-age=60"};
    for (const char* path : {"/a/b/c.jpg", "/fixed/me", "/me"}) {
        const Request plain{path, "", {{"X-Tenant", "t1"}, {"User-Agent", "Mozilla/5.0"}}};
        EXPECT_EQ(cdn_test::cloudflareSeconds(rules, answerRules, plain, shared), 60) << path;
        for (const char* credential : {"Cookie", "X-Api-Key"}) {
            auto personal = plain;
            personal.headers[credential] = "alice";
            EXPECT_EQ(cdn_test::cloudflareSeconds(rules, answerRules, personal, shared), 0) << path;
            EXPECT_EQ(cdn_test::fastlyFetch(cli::fastlyVcl(app, kEdgeNames), personal).headers,
                      plain.headers)
                << path;
        }
    }
    const auto cloudFront = cli::cloudFrontConfig(app, kEdgeNames);
    for (const auto& behaviour : base::arrayAt(cloudFront, "/CacheBehaviors/Items")) {
        EXPECT_EQ(behaviour["ForwardedValues"]["Headers"]["Items"],
                  base::Json::array({"Host", "Authorization", "X-Tenant"}));
    }
    EXPECT_THAT(base::Json(cli::googleCloudConfig(app, kEdgeNames)).dump(),
                testing::AllOf(testing::HasSubstr("USE_ORIGIN_HEADERS"),
                               testing::Not(testing::HasSubstr("CACHE_ALL"))));
}

TEST(ExportedRules, CloudFrontLetsThroughWhatTheOriginNeeds) {
    auto app = appWithPaths(R"(
      - {match: "/account*", ttlSeconds: 0}
      - {match: "/*", ttlSeconds: 5}
    origins: [{name: web}, {name: second, host: backup.example}]
)");
    auto config = cli::cloudFrontConfig(app, kEdgeNames);
    const auto& behaviours = config["CacheBehaviors"]["Items"];
    ASSERT_EQ(behaviours.size(), 2U);
    auto items = [](const base::Json& list) {
        return list["Items"].get<std::vector<std::string>>();
    };
    EXPECT_THAT(items(behaviours[1]["ForwardedValues"]["Headers"]),
                testing::Contains("Authorization"));
    for (const auto& behaviour : behaviours) {
        EXPECT_THAT(items(behaviour["AllowedMethods"]), testing::Contains("POST"));
        EXPECT_EQ(behaviour["TargetOriginId"], "web") << "CloudFront refuses a group with POST";
    }
    auto notes = cli::cloudFrontNotes(*app.cdn);
    for (const char* lost :
         {"Set-Cookie: removed", "Cookie: does not reach", "origins: the first"}) {
        EXPECT_THAT(notes, testing::Contains(testing::StartsWith(lost)));
    }
}

}  // namespace
