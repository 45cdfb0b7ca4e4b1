#include "api/cdn.h"

#include <algorithm>
#include <cctype>

namespace api {
namespace {

constexpr int64_t kYear = 31536000;
constexpr TextBounds kLabel{1, 32};

bool isWord(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0;
}

bool consistsOf(const std::string& text, const char* others) {
    return !text.empty() && std::all_of(text.begin(), text.end(), [&](char c) {
        return isWord(c) || std::string(others).find(c) != std::string::npos;
    });
}

// What names of objects and of hosts are made of.
bool isLowerName(const std::string& text, const char* others) {
    bool upper = std::any_of(text.begin(), text.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
    return !upper && consistsOf(text, others) && isWord(text.front()) && isWord(text.back());
}

bool allOf(const std::vector<std::string>& texts, const char* others) {
    return std::all_of(texts.begin(), texts.end(),
                       [&](const std::string& text) { return consistsOf(text, others); });
}

void readKey(Fields& path, CacheKey& out) {
    path.object(
        "cacheKey", "What of a request, beside host and path, makes another answer.",
        [&](Fields& key) {
            key.texts("headers", out.headers, 8, 64,
                      "Headers of the request. With `Authorization` or `Cookie` among them, each "
                      "user has copies of their own.");
            key.rule(
                allOf(out.headers, "-"),
                "`headers` must be names of letters, digits and '-', for example `Accept-Language`",
                {"self.matches('^[A-Za-z0-9-]+$')", "headers[]"});
            key.different("headers", out.headers);
            std::vector<std::string> query;
            key.texts("query", query, 16, 64,
                      "Parameters of the query; the origin sees no others. Without this list the "
                      "whole query counts.");
            key.rule(allOf(query, "_"),
                     "`query` must be names of letters, digits and '_'; leave it out to let the "
                     "whole query count",
                     {"self.matches('^[A-Za-z0-9_]+$')", "query[]"});
            key.different("query", query);
            if (key.find("query") != nullptr) {
                out.query = std::move(query);
            }
        });
}

void readPaths(Fields& cdn, std::vector<CdnPath>& out) {
    cdn.require("paths", "say what may be cached and for how long, for example `/static/*`");
    cdn.list(
        "paths", {.most = 32, .key = "match", .least = 1},
        "What is kept, and for how long; the first that matches counts. What matches none goes "
        "through. One that never counts, because another before it matches all of it, is refused.",
        [&](Fields& item) {
            CdnPath path;
            item.requiredText("match", path.match, {1, 256},
                              "name the path, for example `/static/*`",
                              "The path, without the query; `*` stands for any characters.");
            item.rule(path.match.starts_with('/') && consistsOf(path.match, "/_.~*+@:,=-"),
                      "`match` must begin with '/' and consist of letters, digits and /_.~+@:,=- ; "
                      "'*' stands for any characters",
                      {"self.matches('^/[A-Za-z0-9/_.~*+@:,=-]*$')", "match"});
            item.require("ttlSeconds", "say for how long the edges may keep an answer");
            item.integer("ttlSeconds", path.ttlSeconds, 0, kYear,
                         "How long an edge keeps an answer, whatever max-age the origin gives, in "
                         "seconds. With 0 nothing is kept, and requests go through whole: an "
                         "exception from a wider path behind it.");
            item.integer("clientTTLSeconds", path.clientTTLSeconds, 0, kYear,
                         "How long a client may keep it without asking (no purge reaches it "
                         "there), in seconds. 0 lets it ask each time.");
            item.integer("negativeTTLSeconds", path.negativeTTLSeconds, 0, 3600,
                         "How long an edge keeps that there is nothing (404, 410), in seconds. 0: "
                         "not at all.");
            readKey(item, path.cacheKey);
            out.push_back(std::move(path));
        });
    cdn.rule(!out.empty(), "`paths` must have at least one item: nothing else is cached",
             kSaidElsewhere);
}

void readOrigins(Fields& cdn, std::vector<CdnOrigin>& out) {
    std::vector<CdnOrigin> origins;
    cdn.list(
        "origins", {.most = 4, .key = "name", .least = 1},
        "Where the edges get answers, in this order: the next one is asked when one cannot be "
        "reached or answers 502, 503 or 504 to a request that can be repeated. The web tier when "
        "not given.",
        [&](Fields& item) {
            CdnOrigin origin;
            bool hasPort = item.find("port") != nullptr;
            item.requiredText("name", origin.name, kLabel, "name the origin; `web` is the web tier",
                              "Its name; `web` is the web tier.");
            item.text("host", origin.host, {1, 253}, "Its host name, which it also is asked for.");
            item.integer("port", origin.port, 1, 65535,
                         "Its port; on 443 it is asked by TLS and must prove its name.");
            item.rule(isLowerName(origin.name, "-"),
                      "`name` of an origin must consist of lower-case letters, digits or '-', and "
                      "begin and end with a letter or digit",
                      {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
            item.rule(
                origin.name == kWebOrigin ? origin.host.empty() && !hasPort : !origin.host.empty(),
                "an origin must have a `host`; only `web`, the web tier itself, has neither `host` "
                "nor `port`",
                {"self.name == 'web' ? !has(self.host) && !has(self.port) : has(self.host)"});
            item.rule(origin.host.empty() || isLowerName(origin.host, ".-"),
                      "`host` must be a host name or an IPv4 address, without scheme, port or path",
                      {"self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')", "host"});
            origins.push_back(std::move(origin));
        });
    bool given = cdn.find("origins") != nullptr;
    cdn.rule(!given || !origins.empty(),
             "`origins` must have at least one item, or be left out: then it is the web tier",
             kSaidElsewhere);
    if (given) {
        out = std::move(origins);
    }
}

void readProviders(Fields& cdn, std::vector<CdnProvider>& out) {
    cdn.list(
        "providers", {.most = 8, .key = "name"},
        "Commercial CDNs that `kubectl scalableapp export` writes configuration and weighted DNS "
        "records for.",
        [&](Fields& item) {
            CdnProvider provider;
            item.requiredText("name", provider.name, kLabel, "name the provider's configuration",
                              "Name of the configuration.");
            item.require("type", "say whose configuration it is");
            item.oneOf("type", provider.type,
                       {{"CloudFront", CdnProviderType::CloudFront},
                        {"Cloudflare", CdnProviderType::Cloudflare},
                        {"Fastly", CdnProviderType::Fastly},
                        {"GoogleCloud", CdnProviderType::GoogleCloud}},
                       "Whose configuration it is.");
            item.integer("weight", provider.weight, 0, 255,
                         "Its share of the visitors, beside the weights of the others.");
            item.text("domain", provider.domain, {1, 253},
                      "The host name that the provider gave; the DNS records lead there.");
            item.rule(isLowerName(provider.name, "-"),
                      "`name` of a provider must consist of lower-case letters, digits or '-', and "
                      "begin and end with a letter or digit",
                      {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
            item.rule(
                provider.domain.empty() || isLowerName(provider.domain, ".-"),
                "`domain` must be the host name that the provider gave, without scheme or path",
                {"self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')", "domain"});
            out.push_back(std::move(provider));
        });
    bool any = std::any_of(out.begin(), out.end(),
                           [](const CdnProvider& provider) { return provider.weight > 0; });
    cdn.rule(
        out.empty() || any,
        "at least one of `providers` must have a `weight` above 0: nobody would be sent anywhere",
        {"size(self) == 0 || self.exists(provider, !has(provider.weight) || provider.weight > 0)",
         "providers"});
}

}  // namespace

// "/static/*" -> "^/static/.*$"
std::string CdnPath::pattern() const {
    std::string out = "^";
    for (char c : match) {
        if (c == '*') {
            out += ".*";
        } else {
            out += (c == '.' || c == '+' ? "\\" : "") + std::string(1, c);
        }
    }
    return out + "$";
}

// The other's "*" may be anything: only a "*" matches it.
bool CdnPath::covers(const CdnPath& other) const {
    size_t at = 0;
    size_t star = std::string::npos;
    size_t taken = 0;
    for (size_t i = 0; i < other.match.size();) {
        if (at < match.size() && match[at] == '*') {
            star = at++;
            taken = i;
        } else if (at < match.size() && match[at] == other.match[i]) {
            ++at;
            ++i;
        } else if (star != std::string::npos) {
            at = star + 1;
            i = ++taken;
        } else {
            return false;
        }
    }
    return match.find_first_not_of('*', at) == std::string::npos;
}

bool CacheKey::hasHeader(const std::string& name) const {
    auto same = [](char a, char b) {
        return std::tolower(static_cast<unsigned char>(a)) ==
               std::tolower(static_cast<unsigned char>(b));
    };
    return std::any_of(headers.begin(), headers.end(), [&](const std::string& one) {
        return std::equal(one.begin(), one.end(), name.begin(), name.end(), same);
    });
}

void readCdn(Fields& spec, std::optional<Cdn>& out) {
    spec.object(
        "cdn",
        "An edge tier of nginx pods that keeps answers and stands in front of everything else; "
        "where zones are named, in every zone. Only GET and HEAD are kept, and never an answer "
        "that sets a cookie, calls itself private, no-store or no-cache, or belongs to a request "
        "with Authorization.",
        [&](Fields& from) {
            auto& cdn = out.emplace();
            from.text("image", cdn.image, {1, 512},
                      "nginx 1.22 or later with the standard modules, and a shell.");
            if (cdn.image == kFormerNginxImage) {
                cdn.image = kNginxImage;
            }
            from.integer("replicasPerZone", cdn.replicasPerZone, 1, 16,
                         "How many nginx pods in each zone; in all, where no zones are named.");
            from.integer("cacheSizeMiB", cdn.cacheSizeMiB, 64, 1048576,
                         "How much one nginx pod keeps on disk, in MiB; what was not asked for "
                         "longest goes first.");
            readResources(from, cdn.resources,
                          "What each nginx pod asks for and may use. What is not given is 100m cpu "
                          "and 64Mi memory, with limits of 2 cpu and 512Mi memory, or of the "
                          "request if that is larger.");
            readOverrides(from, cdn.overrides,
                          "What is put onto the nginx pods beyond the fields above.");
            readPaths(from, cdn.paths);
            from.integer("staleIfErrorSeconds", cdn.staleIfErrorSeconds, 0, kYear,
                         "How long after its time an answer is still given while no origin "
                         "answers, in seconds. `ServingStale` tells of it.");
            from.integer("staleWhileRevalidateSeconds", cdn.staleWhileRevalidateSeconds, 0, 86400,
                         "How long after its time an answer is still given while a new one is "
                         "fetched in the background, in seconds.");
            readOrigins(from, cdn.origins);
            from.text("purgeToken", cdn.purgeToken, {0, 128},
                      "Change it, and no edge gives out anything that it kept before. A rollout of "
                      "the web tier does the same when its last old pod is gone. `kubectl "
                      "scalableapp purge` sets it and waits.");
            readProviders(from, cdn.providers);
        });
}

void readGeo(Fields& spec, std::optional<Geo>& out) {
    spec.object(
        "geo",
        "What this cluster is among several that run the same application. It is exported only; no "
        "cluster talks to another.",
        [&](Fields& from) {
            auto& geo = out.emplace();
            from.oneOf("role", geo.role,
                       {{"Active", GeoRole::Active}, {"Standby", GeoRole::Standby}},
                       "`Active` takes its share of visitors, `Standby` none while others do.");
            from.requiredText("region", geo.region, {1, 63}, "name the region of this cluster",
                              "The region of this cluster, different in each.");
            from.rule(isLowerName(geo.region, "-"),
                      "`region` must consist of lower-case letters, digits or '-', and begin and "
                      "end with a letter or digit",
                      {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "region"});
            from.oneOf("dns", geo.dns, {{"None", false}, {"DNSEndpoint", true}},
                       "How its DNS record is exported; `DNSEndpoint` is ExternalDNS's.");
        });
}

}  // namespace api
