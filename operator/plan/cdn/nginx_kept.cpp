#include <algorithm>
#include <map>
#include <set>

#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_admission.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"

namespace plan::nginx {
namespace {

// What a client may do with an answer that is given out beyond its time.
constexpr int64_t kStaleClientSeconds = 5;
// How long visitors wait for each other's miss where it may have been in vain.
constexpr int64_t kShortLockSeconds = 5;

// The statuses with which the server of a path hands a request back. A location that has an
// error_page of its own inherits none.
constexpr const char* kHandedBack =
    "            error_page 461 = @whole;\n"
    "            error_page 467 = @withdrawn;\n"
    "            error_page 468 = @stale;\n";

std::string uriMap(const api::CdnPath& path, const std::string& index) {
    if (!path.cacheKey.query) {
        return "";
    }
    std::string kept =
        path.cacheKey.query->empty() ? "$edge_path" : "$edge_path$edge_query_" + index;
    std::string whole = path.cacheKey.query->empty() ? "" : "        yes $request_uri;\n";
    std::string out = "    map $edge_list $edge_uri_" + index + " {\n" + whole +
                      "        default " + kept + ";\n    }\n";
    if (path.ttlFromOrigin) {  // a response that is never stored gets the whole query
        out += "    map $edge_for_all $edge_sent_uri_" + index +
               " {\n        \"\" $request_uri;\n        default $edge_uri_" + index + ";\n    }\n";
    }
    return out;
}

// What an outer hop says of its own way in. Answers have it in their links, and it is the same for
// all who come that way: it makes another answer. Stores send CORS headers only if there is an Origin.
constexpr const char* kWayIn[] = {
    "X-Forwarded-Proto", "X-Forwarded-Scheme", "X-Forwarded-Port", "X-Forwarded-Prefix",
    "X-Forwarded-Ssl",   "X-Scheme",           "Front-End-Https",  "Origin"};
// What would make an answer another one, and is another one for each visitor or asked for by nobody
// who means well: it does not reach the origin.
constexpr const char* kLeftOut[] = {
    "Forwarded",     "X-Original-URL",         "X-Original-Host",  "X-Rewrite-URL",
    "X-Host",        "X-Forwarded-Server",     "X-Forwarded-Path", "X-Forwarded-Uri",
    "X-HTTP-Method", "X-HTTP-Method-Override", "X-Method-Override"};

std::string variableOf(const std::string& header) {
    std::string name = lower(header);
    std::replace(name.begin(), name.end(), '-', '_');
    return "$http_" + name;
}

// A line feed can stand in none of the parts, so that no two requests are mixed up.
std::string keyOf(const api::CdnPath& path, const std::string& index) {
    std::string out = "\"$realpath_root\\n$edge_way_in\\n$http_host\\n" + uriOf(path, index);
    for (const auto& header : path.cacheKey.headers) {
        out += "\\n" + variableOf(header);
    }
    return out + (path.compress ? "\\n$edge_gzip" : "") + "\"";
}

// A part of what is free for answers on their way, so that several at once fit: the disk is full
// before nginx lets go of anything.
int64_t mostKeptBytes(const api::Cdn& cdn) {
    return (spareMiB(cdn) << 20) / 8;
}

// A number of as many digits of which only the first counts, or of more, as a regular expression.
std::string moreThan(int64_t bytes) {
    std::string digits = number(bytes);
    std::string rest = number(std::ssize(digits) - 1);
    return std::string("([") + digits[0] + "-9][0-9]{" + rest + "}|[0-9]{" +
           number(std::ssize(digits) + 1) + ",})$";
}

std::string clientRule(int64_t seconds) {
    return seconds == 0 ? "no-cache" : "\"public, max-age=" + number(seconds) + "\"";
}

// The standard modules have no other hash. Three letters bound the number of files that mark a URL.
std::string urlHashMaps() {
    std::string letters;
    for (char letter = 'a'; letter < 'y'; ++letter) {
        letters.append(" 4% ").append(1, letter).append(";");
    }
    std::string out;
    for (const char* part : {"0", "1", "2"}) {
        out += filled(
            "    split_clients {{part}}$edge_host$edge_url $edge_url_{{part}} { {{letters}} * y; "
            "}\n",
            {{"part", part}, {"letters", letters}});
    }
    return out;
}

bool anyPathCompresses(const api::Cdn& cdn) {
    return std::ranges::any_of(cdn.paths, &api::CdnPath::compress);
}

std::string responseMaps(const api::Cdn& cdn) {
    const auto tooLarge = moreThan(mostKeptBytes(cdn));
    return filled(withoutComments(kCdnRefusalsConf),
                  {{"refusal", R"(~*^\x0a?.*(private|no-store|no-cache|s-maxage\s*=\s*"?0+\b))"},
                   {"tooLarge", tooLarge}}) +
           filled(withoutComments(kCdnLifetimesConf),
                  {{"directive", R"(~*^(?:(?:[^",]|"[^"]*")*+,)*? *)"},
                   {"seconds", R"("?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$))"},
                   {"staleIfError", number(cdn.staleIfErrorSeconds)},
                   {"tooLarge", tooLarge}});
}

// They go with a visitor's own request, and with a range that nginx does not cache.
constexpr const char* kRangeHeaders[] = {"Range", "If-Range", "If-Match", "If-Unmodified-Since"};

// The variable with what the origin gets of a request header.
std::string sentVariableOf(const std::string& header) {
    return "$edge_sent_" + variableOf(header).substr(std::string_view("$http_").size());
}

std::string stepMaps() {
    std::string out = withoutComments(kCdnStepsConf);
    for (const char* header : kRangeHeaders) {
        out += filled(
            "    map $edge_as_sent$edge_far {{sent}} {\n        volatile;\n        \"\" \"\";\n"
            "        default {{header}};\n    }\n",
            {{"sent", sentVariableOf(header)}, {"header", variableOf(header)}});
    }
    return out;
}

}  // namespace

std::string uriOf(const api::CdnPath& path, const std::string& index) {
    return path.cacheKey.query ? "$edge_uri_" + index : "$request_uri";
}

std::string clientCacheControl(const api::CdnPath& path, const std::string& index) {
    return path.ttlFromOrigin ? "$upstream_http_x_edge_cache_control" : "$edge_client_" + index;
}

// Of all rules. An answer that is one visitor's is asked for again, with the cookie that was
// withheld from the origin: by the header that sends nginx elsewhere, from the hop that sees it.
std::string keptMaps(const api::Cdn& cdn) {
    std::string way = "$edge_asked_host";
    for (const char* header : kWayIn) {
        way += "\\n" + variableOf(header);
    }
    std::string out = filled(withoutComments(kCdnCacheMapsConf), {{"wayIn", way}}) + urlHashMaps() +
                      responseMaps(cdn) + stepMaps() + withoutComments(kCdnVariantsConf);
    std::map<std::string, std::string> numbers;
    for (size_t i = 0; i < cdn.paths.size(); ++i) {
        const auto& query = cdn.paths[i].cacheKey.query;
        if (!query || query->empty()) {
            continue;
        }
        std::string all;
        for (const auto& name : *query) {
            auto [found, isNew] = numbers.emplace(name, number(std::ssize(numbers)));
            // As long as a name may be, variables may not.
            std::string argument = "$edge_arg_" + found->second;
            std::string value = "edge_val_" + found->second;
            all += argument;
            if (isNew) {
                out += "    map $args " + argument + " {\n        \"~(^|&)" + name + "=(?<" +
                       value + ">[^&]*)\" \"&" + name + "=$" + value + "\";\n        \"~(^|&)" +
                       name + "(&|$)\" \"&" + name + "\";\n        default \"\";\n    }\n";
            }
        }
        std::string rest = "edge_rest_" + number(static_cast<int64_t>(i));
        out += "    map \"" + all + "\" $edge_query_" + number(static_cast<int64_t>(i)) +
               " {\n        \"\" \"\";\n        \"~^&(?<" + rest + ">.*)$\" \"?$" + rest +
               "\";\n    }\n";
    }
    return out;
}

// How long an edge keeps an answer, and what it tells the client of it.
std::string pathMaps(const api::Cdn& cdn, const api::CdnPath& path, const std::string& index) {
    int64_t gone = std::min(path.clientTTLSeconds, path.negativeTTLSeconds);
    int64_t stale = std::min(path.clientTTLSeconds, kStaleClientSeconds);
    std::string out = uriMap(path, index) + "    map \"\" $edge_key_" + index +
                      " {\n        default " + keyOf(path, index) + ";\n    }\n";
    if (path.ttlFromOrigin) {
        return out + "    map \"\" $edge_keep_" + index +
               " {\n        default $edge_origin_keep;\n    }\n";
    }
    out += filled(withoutComments(kCdnCacheMarksConf), {{"index", index}}) +
           "    map $edge_private/$status $edge_keep_" + index +
           " {\n"
           "        ~^/(200|203|300|301|304|308)$ \"max-age=" +
           number(path.ttlSeconds) +
           ", stale-while-revalidate=" + number(cdn.staleWhileRevalidateSeconds) +
           ", stale-if-error=" + number(cdn.staleIfErrorSeconds) + "\";\n";
    if (path.negativeTTLSeconds > 0) {
        out += "        ~^/(404|410)$ \"max-age=" + number(path.negativeTTLSeconds) + "\";\n";
    }
    out += "        default no-store;\n    }\n";
    return out + filled(withoutComments(kCdnCachePathMapsConf),
                        {{"index", index},
                         {"stale", clientRule(stale)},
                         {"fresh", clientRule(path.clientTTLSeconds)},
                         {"gone", clientRule(gone)}});
}

namespace {

// The headers of cache keys that can be spelled otherwise: $http_accept_language also matches
// "Accept_Language", which the origin would ignore although the key has its value.
std::set<std::string> ambiguousHeaders(const std::vector<api::CdnPath>& paths) {
    std::set<std::string> out;
    for (const auto& path : paths) {
        for (const auto& header : path.cacheKey.headers) {
            if (header.find('-') != std::string::npos) {
                out.insert(lower(header));
            }
        }
    }
    return out;
}

// What the origin is told of a request whose answer is for all who send the same key.
std::string asked(const NginxModel& model, const api::CacheKey& key,
                  const std::set<std::string>& ambiguous) {
    std::string out = forwarded(model) + priorityMark(model, "$edge_first") +
                      "            proxy_set_header Upgrade \"\";\n"
                      "            proxy_set_header Connection close;\n"
                      "            proxy_set_header X-Edge-Cache $upstream_cache_status;\n";
    auto set = [&](const std::string& header, const std::string& value) {
        out += "            proxy_set_header " + header + " " + value + ";\n";
    };
    // Of several lines the key has one only before nginx 1.23.
    for (const char* header : kWayIn) {
        set(header, variableOf(header));
    }
    for (const char* header : kLeftOut) {
        if (!key.hasHeader(header)) {
            set(header, "\"\"");
        }
    }
    bool cookie = key.hasHeader("Cookie");
    if (!cookie) {
        // What an origin does not see, its answer cannot depend on.
        set("Cookie", sentVariableOf("Cookie"));
    }
    for (const char* header : {"If-None-Match", "If-Modified-Since"}) {
        set(header, sentVariableOf(header));
    }
    for (const char* header : kRangeHeaders) {
        set(header, sentVariableOf(header));
    }
    set("X-Edge-Step", "$edge_step");
    set("X-Edge-Withheld", cookie ? "\"\"" : "$edge_withheld");
    if (anyPathCompresses(model.cdn)) {
        set("Accept-Encoding", "$edge_encoding");
    }
    const std::string setAbove = lower(out);
    for (const auto& header : ambiguous) {
        if (setAbove.find("proxy_set_header " + header + " ") == std::string::npos) {
            set(header, variableOf(header));
        }
    }
    return out;
}

bool asksAsAll(const api::CacheKey& key) {
    return !key.hasHeader("Cookie") &&
           std::none_of(std::begin(kLeftOut), std::end(kLeftOut),
                        [&](const char* header) { return key.hasHeader(header); });
}

// lockSeconds 0: nobody waits.
std::string keptRules(const NginxModel& model, const api::CdnPath& path, const std::string& index,
                      int64_t lockSeconds) {
    std::string patience = number(lockSeconds) + "s;\n";
    std::string out =
        "            proxy_cache edge;\n"
        // The origin is asked for the whole answer, so it cannot show that it honours Range.
        "            proxy_force_ranges on;\n"
        "            proxy_cache_key $edge_key_" +
        index + ";\n";
    out += lockSeconds == 0 ? "            proxy_cache_lock off;\n"
                            : "            proxy_cache_lock_timeout " + patience +
                                  "            proxy_cache_lock_age " + patience;
    if (!asksAsAll(path.cacheKey)) {
        // In place of those of all rules.
        out += asked(model, path.cacheKey, ambiguousHeaders({path}));
    }
    for (const auto& header : headersHandledByEdge(path)) {
        out += "            add_header Vary " + header + " always;\n";
    }
    // The step is not known yet, so with `ttlFromOrigin` the path's server shortens the query.
    const std::string uri = path.ttlFromOrigin ? "$request_uri" : uriOf(path, index);
    if (path.ttlFromOrigin) {
        out +=
            "            proxy_ignore_headers X-Accel-Redirect X-Accel-Limit-Rate "
            "X-Accel-Charset;\n"
            "            add_header Age $edge_age always;\n";
    }
    return out + requestIdHeader(model) + "            add_header Cache-Control " +
           clientCacheControl(path, index) +
           " always;\n"
           "            add_header X-Cache $edge_cache always;\n"
           "            proxy_pass http://path-" +
           index + "$edge_lane" + uri + ";\n";
}

// Ends the location before it, and begins a named one.
std::string nextLocation(const std::string& name, const std::string& index) {
    return "        }\n        location @" + name + "-" + index + " {\n";
}

// One visitor's miss is fetched, and the others wait for it as long as an origin may take: it is a
// slow one that many must not ask at once. Whom nothing kept comes of lets in the next of them, one
// after the other and each only when it looks again, twice a second: under a rule that lately had
// such an answer nobody waits for long, and nobody at all who has a cookie, as what is not kept is
// theirs for the most part.
std::string fixedLifetimeRules(const NginxModel& model, const api::CdnPath& path,
                               const std::string& index) {
    return filled(withoutComments(kCdnCacheLockConf),
                  {{"index", index}, {"url", uriOf(path, index)}}) +
           keptRules(model, path, index, model.originSeconds) + nextLocation("unkept", index) +
           keptRules(model, path, index, kShortLockSeconds) + nextLocation("own", index) +
           keptRules(model, path, index, 0);
}

// The step of a request with cookies (steps.conf). A cookie that is in the key needs none.
std::string cookieStepOf(const api::CdnPath& path) {
    if (path.cacheKey.hasHeader("Cookie")) {
        return "";
    }
    return path.bypassCookies.empty() ? "varying" : "personal";
}

std::string originLifetimeRules(const NginxModel& model, const api::CdnPath& path,
                                const std::string& index) {
    const auto collapsed = keptRules(model, path, index, kShortLockSeconds);
    return filled(withoutComments(kCdnStepsFirstConf), {{"index", index},
                                                        {"url", uriOf(path, index)},
                                                        {"cookieStep", cookieStepOf(path)}}) +
           collapsed + nextLocation("own", index) +
           filled(withoutComments(kCdnStepsAloneConf),
                  {{"index", index}, {"errorPages", kHandedBack}}) +
           keptRules(model, path, index, 0) + nextLocation("shared", index) +
           "            set $edge_turn shared;\n" + collapsed;
}

std::string handOver(const std::string& condition) {
    return "            if (" + condition + ") {\n                return 461;\n            }\n";
}

}  // namespace

std::string keptCommon(const NginxModel& model) {
    const auto& cdn = model.cdn;
    return filled(withoutComments(kCdnCacheConf),
                  {{"epochFolder", kEdgeEpochFolder}, {"errorPages", kHandedBack}}) +
           asked(model, {}, ambiguousHeaders(cdn.paths)) + requestLog(model) +
           tally("hit", "edge_hit") + tally("stale", "edge_stale") + tally("miss", "edge_miss") +
           admitCached(model.limits);
}

std::string keptLocation(const NginxModel& model, const api::CdnPath& path,
                         const std::string& index) {
    std::string begin = "        location ~ " + path.pattern() + " {\n";
    if (!path.isCached()) {
        return begin + kPassWhole + "        }\n";
    }
    return begin +
           // A new mark has to count at once.
           "            open_file_cache_errors off;\n"
           "            set $edge_rule " +
           index + ";\n" + kHandedBack + "            error_page 462 = @own-" + index + ";\n" +
           handOver("$edge_whole") +
           (path.cacheKey.hasHeader("Authorization") ? "" : handOver("$http_authorization")) +
           (path.bypassCookies.empty()
                ? ""
                : handOver("$http_cookie ~ \"" + path.bypassPattern() + "\"")) +
           (path.compress ? "            set $edge_encoding $edge_gzip;\n" : "") +
           (path.ttlFromOrigin ? originLifetimeRules(model, path, index)
                               : fixedLifetimeRules(model, path, index)) +
           "        }\n";
}

}  // namespace plan::nginx
