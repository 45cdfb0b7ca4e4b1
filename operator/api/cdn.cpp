#include "api/cdn.h"
#include "api/pattern.h"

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
        "cacheKey", "Parts of a request that form the cache key, in addition to host and path.",
        [&](Fields& key) {
            key.texts(
                "headers", out.headers, 8, 64,
                "Request headers in the cache key. A response that is cached was fetched with "
                "these and a browser's standard headers only. With `Authorization` or "
                "`Cookie`, each user has separate cache entries.");
            key.rule(
                allOf(out.headers, "-"),
                "`headers` must be names of letters, digits and '-', for example `Accept-Language`",
                {"self.matches('^[A-Za-z0-9-]+$')", "headers[]"});
            key.different("headers", out.headers);
            std::vector<std::string> query;
            key.texts("query", query, 16, 64,
                      "Query parameters in the cache key. A response that is cached was fetched "
                      "without the others. Defaults to the whole query string.");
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

void readLifetimes(Fields& item, CdnPath& out) {
    std::optional<int64_t> ttl;
    item.integer("ttlSeconds", ttl, 0, kYear,
                 "How long an edge caches a response, in seconds, regardless of the "
                 "origin's max-age. 0 disables caching and passes requests through "
                 "unchanged, to exclude a path from a broader rule listed after it.");
    out.ttlSeconds = ttl.value_or(0);
    item.boolean("ttlFromOrigin", out.ttlFromOrigin,
                 "Caches a response for as long as its own headers say, instead of `ttlSeconds`. "
                 "Clients get the origin's `Cache-Control`. `negativeTTLSeconds` and "
                 "`staleWhileRevalidateSeconds` do not apply.");
    item.integer("clientTTLSeconds", out.clientTTLSeconds, 0, kYear,
                 "How long a client may cache a response without revalidating it, in seconds. A "
                 "purge does not clear client caches. With 0, clients revalidate every time.");
    item.integer("negativeTTLSeconds", out.negativeTTLSeconds, 0, 3600,
                 "How long an edge caches a 404 or 410 response, in seconds. 0 disables "
                 "negative caching.");
    item.rule(ttl.has_value() != out.ttlFromOrigin,
              "a path must have either `ttlSeconds` or `ttlFromOrigin: true`: say for how long the "
              "edges may cache a response",
              {"has(self.ttlSeconds) != (has(self.ttlFromOrigin) && self.ttlFromOrigin)"});
    item.rule(
        !out.ttlFromOrigin || out.clientTTLSeconds == 0,
        "`clientTTLSeconds` may not be set with `ttlFromOrigin`: let the origin send `max-age`",
        {"!(has(self.ttlFromOrigin) && self.ttlFromOrigin) || !has(self.clientTTLSeconds) || "
         "self.clientTTLSeconds == 0"});
}

void readSharedPageOptions(Fields& item, CdnPath& out) {
    item.texts("bypassCookies", out.bypassCookies, 8, 64,
               "Cookies that mark a signed-in visitor, whose requests bypass the cache. All other "
               "visitors share one copy, even with `Vary: Cookie`. A name may end with `*`.");
    requirePatternOfItems(item, "bypassCookies", out.bypassCookies, "^[-._A-Za-z0-9]+[*]?$",
                          "must be names of cookies, such as sessionid or wordpress_logged_in_*");
    item.different("bypassCookies", out.bypassCookies);
    item.boolean("compress", out.compress,
                 "Compresses text responses with gzip before they are cached.");
    // Compressing a secret beside a visitor's input can reveal it.
    const bool isPersonal =
        out.cacheKey.hasHeader("Cookie") || out.cacheKey.hasHeader("Authorization");
    item.rule(
        !isPersonal || (!out.compress && out.bypassCookies.empty()),
        "`compress` and `bypassCookies` may only be set for responses that visitors share: "
        "remove `Cookie` and `Authorization` from `cacheKey.headers`",
        {"(!(has(self.compress) && self.compress) && (!has(self.bypassCookies) || "
         "size(self.bypassCookies) == 0)) || "
         "!has(self.cacheKey) || !has(self.cacheKey.headers) || "
         "!self.cacheKey.headers.exists(one, one.lowerAscii() in ['cookie', 'authorization'])"});
}

void readPaths(Fields& cdn, std::vector<CdnPath>& out) {
    cdn.require("paths", "say what may be cached and for how long, for example `/static/*`");
    cdn.list(
        "paths", out, {.most = 32, .key = "match", .least = 1},
        "Cache rules by path. The first match applies, and requests that match no rule are passed "
        "through. A rule that an earlier rule fully covers is rejected.",
        [&](Fields& item, CdnPath& path) {
            item.requiredText(
                "match", path.match, {1, 256}, "name the path, for example `/static/*`",
                "Path to match, without the query string. `*` matches any characters.");
            item.rule(path.match.starts_with('/') && consistsOf(path.match, "/_.~*+@:,=-"),
                      "`match` must begin with '/' and consist of letters, digits and /_.~+@:,=- ; "
                      "'*' stands for any characters",
                      {"self.matches('^/[A-Za-z0-9/_.~*+@:,=-]*$')", "match"});
            readLifetimes(item, path);
            readKey(item, path.cacheKey);
            readSharedPageOptions(item, path);
        });
    cdn.rule(!out.empty(), "`paths` must have at least one item: nothing else is cached",
             kCheckedElsewhere);
}

void readOrigins(Fields& cdn, std::vector<CdnOrigin>& out) {
    std::vector<CdnOrigin> origins;
    cdn.list(
        "origins", origins, {.most = 4, .key = "name", .least = 1},
        "Origins, in the order in which edges try them. The next one is tried if an origin is "
        "unreachable, or returns 502, 503 or 504 for a request that is safe to repeat. Defaults to "
        "the web tier.",
        [&](Fields& item, CdnOrigin& origin) {
            bool hasPort = item.find("port") != nullptr;
            item.requiredText("name", origin.name, kLabel, "name the origin; `web` is the web tier",
                              "Name of the origin. `web` is the web tier.");
            item.naming(Names::Host)
                .text("host", origin.host, {1, 253},
                      "Host name of the origin, also sent as the `Host` header.");
            item.integer("port", origin.port, 1, 65535,
                         "Port of the origin. On port 443, edges use TLS and verify the "
                         "certificate against `host`.");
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
        });
    bool given = cdn.find("origins") != nullptr;
    cdn.rule(!given || !origins.empty(),
             "`origins` must have at least one item, or be left out: then it is the web tier",
             kCheckedElsewhere);
    if (given) {
        out = std::move(origins);
    }
}

void readProviders(Fields& cdn, std::vector<CdnProvider>& out) {
    cdn.list(
        "providers", out, {.most = 8, .key = "name"},
        "Commercial CDNs for which `kubectl scalableapp export` generates configuration and "
        "weighted DNS records.",
        [&](Fields& item, CdnProvider& provider) {
            item.requiredText("name", provider.name, kLabel, "name the provider's configuration",
                              "Name of the configuration.");
            item.require("type", "say whose configuration it is");
            item.oneOf("type", provider.type,
                       {{"CloudFront", CdnProviderType::CloudFront},
                        {"Cloudflare", CdnProviderType::Cloudflare},
                        {"Fastly", CdnProviderType::Fastly},
                        {"GoogleCloud", CdnProviderType::GoogleCloud}},
                       "CDN provider that the configuration is for.");
            item.integer("weight", provider.weight, 0, 255,
                         "Share of the traffic, relative to the weights of the other providers.");
            item.naming(Names::Host)
                .text("domain", provider.domain, {1, 253},
                      "Host name assigned by the provider. The DNS records point to it.");
            item.rule(isLowerName(provider.name, "-"),
                      "`name` of a provider must consist of lower-case letters, digits or '-', and "
                      "begin and end with a letter or digit",
                      {"self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')", "name"});
            item.rule(
                provider.domain.empty() || isLowerName(provider.domain, ".-"),
                "`domain` must be the host name that the provider gave, without scheme or path",
                {"self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')", "domain"});
        });
    bool any = std::any_of(out.begin(), out.end(),
                           [](const CdnProvider& provider) { return provider.weight > 0; });
    cdn.rule(
        out.empty() || any,
        "at least one of `providers` must have a `weight` above 0: otherwise none would receive "
        "traffic",
        {"size(self) == 0 || self.exists(provider, !has(provider.weight) || provider.weight > 0)",
         "providers"});
}

}  // namespace

// "/static/*" -> "^/static/.*$", "/*/*.jpg" -> "^/(?>.*?/).*\.jpg$". Each wildcard but the last ends at
// the first place where its following text fits. A later place could match no further path, and
// trying each would take a power of the path's length.
std::string CdnPath::pattern() const {
    std::string out = "^";
    bool isInGroup = false;
    for (size_t i = 0; i < match.size(); ++i) {
        const char c = match[i];
        if (c == '*') {
            out += isInGroup ? ")" : "";
            isInGroup = i != match.rfind('*');
            out += isInGroup ? "(?>.*?" : ".*";
        } else {
            out += (c == '.' || c == '+' ? "\\" : "") + std::string(1, c);
        }
    }
    return out + "$";
}

// A name with a wildcard needs only its beginning. A search for its "=" from each such beginning
// would take the square of the header's length.
std::string CdnPath::bypassPattern() const {
    std::string names;
    for (const auto& name : bypassCookies) {
        names += names.empty() ? "" : "|";
        for (const char c : name) {
            names += c == '*' ? "" : c == '.' ? "[.]" : std::string(1, c);
        }
        names += name.ends_with('*') ? "" : " *=";
    }
    return "(^|[;, ])(" + names + ")";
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
        "cdn", out,
        "Edge tier of nginx pods that caches responses in front of all other tiers; with `zones`, "
        "in every zone. Only responses to GET and HEAD are cached, and never one that sets a "
        "cookie, is marked private, no-store or no-cache, or belongs to a request with "
        "Authorization (unless that header is in `cacheKey`).",
        [&](Fields& from, Cdn& cdn) {
            from.text(
                "image", cdn.image, {1, 512},
                "Container image with nginx 1.22, 1.26 or 1.30, the standard modules and a shell.");
            from.integer("replicasPerZone", cdn.replicasPerZone, 1, 16,
                         "Number of nginx pods per zone, or in total if `zones` is not set.");
            from.integer("cacheSizeMiB", cdn.cacheSizeMiB, 64, 1048576,
                         "Disk cache size of each nginx pod, in MiB. The least recently used "
                         "entries are evicted first.");
            readResources(
                from, cdn.resources,
                "Resource requests and limits of each nginx pod. Requests default to 100m CPU and "
                "64Mi memory; limits to 2 CPUs and 2Gi (3Gi with an origin other than the web "
                "tier), or to the request if that is larger. The memory limit decides how many "
                "clients a pod admits.");
            readOverrides(from, cdn.overrides, "Additional settings for the nginx pods.");
            readPaths(from, cdn.paths);
            from.integer("staleIfErrorSeconds", cdn.staleIfErrorSeconds, 0, kYear,
                         "How long an expired response is served while no origin responds, in "
                         "seconds. The `ServingStale` condition reports this.");
            from.integer("staleWhileRevalidateSeconds", cdn.staleWhileRevalidateSeconds, 0, 86400,
                         "How long an expired response is served while a new one is fetched in the "
                         "background, in seconds.");
            readOrigins(from, cdn.origins);
            from.text("purgeToken", cdn.purgeToken, {0, 128},
                      "Changing this value purges the cache of every edge. A rollout of the web "
                      "tier or of an HTTP worker also purges it, once the last old pod is gone. "
                      "`kubectl scalableapp purge` sets this field and waits for the purge.");
            readProviders(from, cdn.providers);
        });
}

}  // namespace api
