#include <algorithm>

#include "cli/export/export.h"

namespace cli {
namespace {

using base::Json;

constexpr size_t kLongestExpression = 4096;
constexpr int64_t kRulesOfFreePlan = 10;
constexpr const char* kFoundCodes = "200 203 300 301 304 308";

std::string pathIs(const api::CdnPath& path) {
    std::string pattern = path.match;
    auto bothStars = [](char a, char b) { return a == '*' && b == '*'; };
    pattern.erase(std::unique(pattern.begin(), pattern.end(), bothStars), pattern.end());
    return "http.request.uri.path strict wildcard \"" + pattern + "\"";
}

// Every rule that matches is carried out, and a setting that it does not have stays as an earlier
// one left it. So none matches where a path before its own does.
std::string expressionOf(const api::Cdn& cdn, const api::CdnPath& path, const std::string& host) {
    std::string out = "http.host eq \"" + host + "\" and " + pathIs(path);
    for (const auto& before : cdn.paths) {
        if (&before == &path) {
            break;
        }
        out += " and not " + pathIs(before);
    }
    for (const auto& name : path.bypassCookies) {
        out += " and not http.cookie contains \"" +
               (name.ends_with('*') ? name.substr(0, name.size() - 1) : name + "=") + "\"";
    }
    if (!path.cacheKey.hasHeader("Authorization")) {
        out += " and not any(http.request.headers[\"authorization\"][*] ne \"\")";
    }
    return out;
}

Json customKey(const api::CacheKey& key) {
    Json custom = Json::object();
    if (key.query) {
        custom["query_string"] = key.query->empty() ? Json{{"exclude", {{"all", true}}}}
                                                    : Json{{"include", {{"list", *key.query}}}};
    }
    // These two are in every key, and Cloudflare refuses to name them once more.
    if (auto headers = headersBut(key, {"Host", "Origin"}); !headers.empty()) {
        custom["header"] = {{"include", std::move(headers)}};
    }
    return custom;
}

Json settingsOf(const api::CdnPath& path, const api::Cdn& cdn) {
    Json browser = path.clientTTLSeconds > 0
                       ? Json{{"mode", "override_origin"}, {"default", path.clientTTLSeconds}}
                       : Json{{"mode", "respect_origin"}};
    // With a time of its own Cloudflare would keep private answers too, and take their cookies out.
    Json settings{
        {"cache", true},
        {"edge_ttl", {{"mode", "bypass_by_default"}}},
        {"browser_ttl", browser},
        {"serve_stale", {{"disable_stale_while_updating", cdn.staleWhileRevalidateSeconds == 0}}}};
    auto custom = customKey(path.cacheKey);
    if (!custom.empty()) {
        settings["cache_key"] = {{"custom_key", custom}};
    }
    return settings;
}

Json ruleOf(const std::string& description, const std::string& expression, const char* action,
            Json parameters) {
    return {{"description", description},
            {"expression", "(" + expression + ")"},
            {"action", action},
            {"action_parameters", std::move(parameters)},
            {"enabled", true}};
}

// What is kept for all is what nobody's cookie was sent for, and what sets none.
std::string answerExpressionOf(const api::Cdn& cdn, const api::CdnPath& path,
                               const std::string& host, const char* codes) {
    return expressionOf(cdn, path, host) +
           " and http.cookie eq \"\" and not any(http.response.headers[\"set-cookie\"][*] ne \"\") "
           "and http.response.code in {" +
           codes + "}";
}

// Matches a request with a header that may be a credential.
std::string personalExpressionOf(const api::Cdn& cdn, const api::CdnPath& path,
                                 const std::string& host) {
    std::string names;
    for (const auto& name : sharedRequestHeaders(
             path.cacheKey, {"cdn-loop", "cf-connecting-ip", "cf-ipcountry", "cf-ray", "cf-visitor",
                             "connection", "te", "x-forwarded-proto"})) {
        names += (names.empty() ? "\"" : " \"") + name + "\"";
    }
    return expressionOf(cdn, path, host) +
           " and (http.request.headers.truncated or not "
           "all(lower(http.request.headers.names[*])[*] in {" +
           names + "}))";
}

// Visitors get the directives that the origin sent.
Json forCloudflare(int64_t seconds) {
    return {{"operation", "set"}, {"value", seconds}, {"cloudflare_only", true}};
}

Json lifetime(int64_t seconds) {
    return {{"max-age", forCloudflare(seconds)},
            {"s-maxage", {{"operation", "remove"}, {"cloudflare_only", true}}}};
}

Json rulesetOf(const api::ScalableApp& app, const char* phase, Json rules) {
    return {{"name", app.name},
            {"description", "ScalableApp " + app.namespace_ + "/" + app.name},
            {"kind", "zone"},
            {"phase", phase},
            {"rules", std::move(rules)}};
}

}  // namespace

Json cloudflareRules(const api::ScalableApp& app, const ExportNames& names) {
    auto rules =
        Json::array({ruleOf("everything else goes through", "http.host eq \"" + names.host + "\"",
                            "set_cache_settings", {{"cache", false}})});
    for (const auto& path : app.cdn->paths) {
        if (keptForAll(path)) {
            rules.push_back(ruleOf(path.match, expressionOf(*app.cdn, path, names.host),
                                   "set_cache_settings", settingsOf(path, *app.cdn)));
        }
    }
    return rulesetOf(app, "http_request_cache_settings", std::move(rules));
}

// Cloudflare does not keep what says `private` or `no-store`, whatever time it is given here.
Json cloudflareAnswerRules(const api::ScalableApp& app, const ExportNames& names) {
    const auto& cdn = *app.cdn;
    auto rules = Json::array();
    for (const auto& path : cdn.paths) {
        if (!keptForAll(path)) {
            continue;
        }
        rules.push_back(ruleOf(path.match + ", with credentials",
                               personalExpressionOf(cdn, path, names.host), "set_cache_control",
                               {{"no-store", {{"operation", "set"}, {"cloudflare_only", true}}}}));
        if (path.ttlFromOrigin) {
            continue;
        }
        Json found = lifetime(path.ttlSeconds);
        found["stale-while-revalidate"] = forCloudflare(cdn.staleWhileRevalidateSeconds);
        found["stale-if-error"] = forCloudflare(cdn.staleIfErrorSeconds);
        rules.push_back(ruleOf(path.match, answerExpressionOf(cdn, path, names.host, kFoundCodes),
                               "set_cache_control", std::move(found)));
        rules.push_back(ruleOf(path.match + ", nothing there",
                               answerExpressionOf(cdn, path, names.host, "404 410"),
                               "set_cache_control", lifetime(path.negativeTTLSeconds)));
    }
    return rulesetOf(app, "http_response_cache_settings", std::move(rules));
}

std::vector<std::string> cloudflareNotes(const api::Cdn& cdn) {
    auto kept = std::count_if(cdn.paths.begin(), cdn.paths.end(), keptForAll);
    auto out = applying({
        {kept > 0,
         "ttlSeconds, negativeTTLSeconds, staleIfErrorSeconds, staleWhileRevalidateSeconds: in the "
         "second ruleset, which --answers prints; without it a response is cached as long as the "
         "origin's Cache-Control says, and not at all where it says nothing"},
        {kept > 0,
         "credentials: the origin sees cookies and other headers on every path; the second ruleset "
         "keeps the responses to such requests out of the cache"},
        {anyKept(cdn, [](const api::CdnPath& path) { return path.cacheKey.query.has_value(); }),
         kOriginSeesWholeQuery},
        {anyKept(cdn,
                 [](const api::CdnPath& path) {
                     const auto& query = path.cacheKey.query;
                     return !path.cacheKey.headers.empty() || (query && !query->empty());
                 }),
         "cacheKey: headers and single parameters need an Enterprise plan"},
        {anyKept(cdn, &api::CdnPath::compress),
         "compress: Cloudflare compresses text on every path by default"},
        {anyKeyHas(cdn, "Cookie"), kNoKeyOfCookies},
        {anyKept(cdn, [](const api::CdnPath& path) { return path.clientTTLSeconds == 0; }),
         "clientTTLSeconds 0: the origin's own Cache-Control counts"},
        {cdn.origins.size() > 1,
         "origins: need a load balancer with pools, which is not part of it"},
        {3 * kept > kRulesOfFreePlan, "paths: more rules than the 10 that a Free plan takes"},
    });
    for (const auto& path : cdn.paths) {
        // Of a host name as long as names may be.
        if (keptForAll(path) &&
            personalExpressionOf(cdn, path, std::string(253, 'x')).size() > kLongestExpression) {
            out.push_back("paths: Cloudflare refuses the rule for " + path.match +
                          ", which leaves out too many paths before it: name fewer");
        }
    }
    return out;
}

}  // namespace cli
