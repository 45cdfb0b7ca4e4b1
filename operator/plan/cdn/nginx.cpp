#include "plan/cdn/nginx.h"

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstring>

#include "base/text.h"
#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_admission.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"
#include "plan/common/timeouts.h"

namespace plan {
namespace {

using nginx::forwarded;
using nginx::number;
using nginx::socketOf;
using nginx::tally;

constexpr int64_t kYear = 31536000;

std::string headOf(const NginxModel& model) {
    const int64_t connections =
        nginx::workerConnections(model.limits, !hasOnlyWebOrigin(model.cdn));
    return "# " + model.app +
           ": rendered by the ScalableApp operator; a change here does not last.\n" +
           filled(withoutComments(kCdnMainConf),
                  {{"shutdownSeconds", number(shutdownSeconds(model.originSeconds))},
                   {"connections", number(connections)},
                   {"files", number(connections + model.limits.requests)}});
}

// The longest time after which something may still be given out.
int64_t longestStay(const api::Cdn& cdn) {
    int64_t ttl = 0;
    for (const auto& path : cdn.paths) {
        ttl = std::max(ttl, path.ttlFromOrigin ? kYear : path.ttlSeconds);
    }
    return std::min(ttl + std::max(cdn.staleIfErrorSeconds, cdn.staleWhileRevalidateSeconds),
                    kYear);
}

std::string commonPart(const NginxModel& model) {
    return filled(withoutComments(kCdnHttpConf),
                  {{"headerKiB", number(kHeaderRoom >> 10)},
                   {"dropsDots", model.trustedProxies && !model.keepsConnections ? "on" : "off"},
                   {"readSeconds", number(nginx::passedSeconds(model))},
                   {"cacheFolder", kEdgeCacheFolder},
                   {"cacheMiB", number(model.cdn.cacheSizeMiB)},
                   {"inactiveSeconds", number(longestStay(model.cdn))}});
}

// The visitor's address, host and scheme. Only X-Forwarded-For counts for the address:
// every proxy appends its client there, but many pass on the visitor's own X-Real-IP.
std::string visitorMaps(const NginxModel& model) {
    const int64_t proxies = model.trustedProxies.value_or(0);
    const char* ownScheme = model.tlsEndsInFront ? "https" : "http";
    return filled(withoutComments(kCdnVisitorConf),
                  {{"trustedHops", proxies == 0 ? "" : "$http_x_forwarded_for"},
                   {"claimed", model.trustedProxies ? "" : "$http_x_forwarded_for, "},
                   {"later", number(std::max<int64_t>(0, proxies - 1))},
                   {"ownScheme", ownScheme},
                   {"schemes", proxies == 0 ? ownScheme : "$http_x_forwarded_proto"}});
}

// By IPv6 as well, where the node has it. `reuseport` gives both workers as many connections.
std::string listenOn(int64_t port) {
    return "        listen " + number(port) +
           " backlog=4096 reuseport;\n        include /tmp/ipv6-" + number(port) + ".conf;\n";
}

// Only the web origin has the bucket, and no other origin may get a signed link.
std::string bucketUpstream(const NginxModel& model) {
    if (model.bucketPath.empty()) {
        return "";
    }
    const auto& origins = model.cdn.origins;
    const auto web = std::ranges::find_if(origins, &api::CdnOrigin::isWeb);
    return nginx::upstream(
        "bucket", nginx::member("origin-" + (web == origins.end() ? origins.front() : *web).name));
}

bool hasPublicFiles(const NginxModel& model) {
    return !model.bucketPath.empty() && !model.publicPrefixes.empty();
}

// `$edge_s3_call` is set for every request to the bucket but an anonymous download.
std::string publicFileMaps(const NginxModel& model) {
    if (!hasPublicFiles(model)) {
        return "";
    }
    return filled(withoutComments(kCdnPublicFilesConf), {{"bucketPath", model.bucketPath}});
}

// Such a call must reach neither the cache nor another origin. It keeps its `$request_uri`.
std::string s3CallRule(const NginxModel& model) {
    return hasPublicFiles(model) ? "        if ($edge_s3_call) {\n            rewrite ^ " +
                                       model.bucketPath + ";\n        }\n"
                                 : "";
}

// `=` and `^~` take precedence over the regular expressions of the cache rules. The longer locations
// of public files do not.
std::string bucketLocations(const NginxModel& model) {
    if (model.bucketPath.empty()) {
        return "";
    }
    const std::string rules = " {\n" + nginx::passed(model, "bucket") + "        }\n";
    std::string out = "        location = " + model.bucketPath + rules + "        location ^~ " +
                      model.bucketPath + "/" + rules;
    for (const auto& prefix : model.publicPrefixes) {
        out.append("        location ")
            .append(model.bucketPath)
            .append("/")
            .append(prefix)
            .append(rules);
    }
    return out;
}

std::string publicServer(const NginxModel& model) {
    const auto& cdn = model.cdn;
    std::string out =
        "    server {\n" + listenOn(kEdgePort) + nginx::cacheLocations(model) + s3CallRule(model) +
        filled(withoutComments(kCdnKeepaliveConf), {{"idleSeconds", number(model.idleSeconds)}});
    if (!model.ownHealthPath.empty()) {
        out += "        location = " + model.ownHealthPath +
               " {\n            access_log off;\n            return 200;\n        }\n";
    }
    out += bucketLocations(model);
    for (size_t i = 0; i < cdn.paths.size(); ++i) {
        out += nginx::ruleLocation(cdn.paths[i], number(static_cast<int64_t>(i)));
    }
    return out + "        location / {\n" + nginx::kPassWhole + "        }\n" +
           nginx::wholeLocations(model) + "    }\n";
}

// A URI, whatever is in it, as a word of the configuration that nothing in it ends.
std::string uriWord(const std::string& uri) {
    std::string out;
    for (char c : uri) {
        auto byte = static_cast<unsigned char>(c);
        if (std::isalnum(byte) != 0 || std::strchr("-._~!&()*+,=:@%/?", c) != nullptr) {
            out += c;
        } else {
            char escaped[4];
            std::snprintf(escaped, sizeof escaped, "%%%02X", byte);
            out += escaped;
        }
    }
    return out;
}

// A header's value as a word of the configuration, in which nothing stands for something else.
std::string valueWord(const std::string& value) {
    std::string out = "\"";
    for (char c : value) {
        if (c == '$') {
            out += "${edge_dollar}";
        } else if (c == '"' || c == '\\') {
            out += std::string("\\") + c;
        } else if (static_cast<unsigned char>(c) >= ' ') {
            out += c;
        }
    }
    return out + "\"";
}

// What the operator and the kubelet ask.

struct Asked {
    std::string path;     // of the pods' check; empty: any answer will do
    std::string headers;  // of the check, as rules
};

// As the pods are checked, so that who answers to its own name only is not taken for dead.
Asked askedOf(const NginxModel& model, const api::CdnOrigin& origin) {
    Asked out{.path = "", .headers = "            proxy_set_header Host $host;\n"};
    if (!origin.isWeb()) {
        return out;
    }
    out.path = model.healthPath;
    out.headers += nginx::sharedRequestMark(model) + nginx::priorityMark(model, "yes");
    for (const auto& header : model.healthHeaders) {
        std::string rule = "            proxy_set_header " + header.name + " ";
        if (base::lowerCase(header.name) == "host") {
            out.headers = rule + valueWord(header.value) + ";\n" +
                          out.headers.substr(out.headers.find('\n') + 1);
        } else {
            out.headers += rule + valueWord(header.value) + ";\n";
        }
    }
    return out;
}

std::string askOrigin(const std::string& location, const std::string& target, const Asked& asked,
                      bool anyAnswer) {
    return "        location = " + location + " {\n" + asked.headers +
           "            proxy_connect_timeout 1s;\n"
           "            proxy_read_timeout 3s;\n" +
           (anyAnswer ? "            proxy_set_header Range bytes=0-0;\n"
                        "            proxy_intercept_errors on;\n"
                        "            error_page 400 401 403 404 405 410 416 =200 /healthz;\n"
                      : "") +
           "            proxy_pass " + target + uriWord(asked.path.empty() ? "/" : asked.path) +
           ";\n        }\n";
}

std::string adminServer(const NginxModel& model) {
    std::string out =
        "    server {\n" + listenOn(kEdgeAdminPort) +
        filled(withoutComments(kCdnAdminConf), {{"epochFolder", kEdgeEpochFolder},
                                                {"webHost", model.webHost},
                                                {"healthPath", uriWord(model.healthPath)}}) +
        nginx::usageLocations(model.limits);
    const auto& origins = model.cdn.origins;
    for (size_t i = 0; i < origins.size(); ++i) {
        auto asked = askedOf(model, origins[i]);
        out += askOrigin("/origin/" + number(static_cast<int64_t>(i)),
                         "http://" + socketOf("origin-" + origins[i].name) + ":", asked,
                         asked.path.empty());
    }
    out += askOrigin("/origins", "http://origins-0", askedOf(model, origins.front()), true);
    return out + "    }\n";
}

// A pod's annotations hold 256 KiB, so a long configuration loses its indentation, and the line
// breaks between its directives.
std::string fittedIntoAnnotation(std::string config) {
    constexpr size_t kLongestIndented = size_t{200} << 10;
    if (config.size() > kLongestIndented) {
        std::string out;
        bool inIndentation = false;
        for (const char c : config) {
            inIndentation = c == '\n' || (c == ' ' && inIndentation);
            if (!inIndentation || (c == '\n' && !out.ends_with(';'))) {
                out += c;
            }
        }
        return out;
    }
    return config;
}

}  // namespace

int64_t spareMiB(const api::Cdn& cdn) {
    return cdn.cacheSizeMiB / 4 + 512;
}

std::string nginxConfig(const NginxModel& model) {
    const auto& cdn = model.cdn;
    std::string out = headOf(model) + "http {\n" + commonPart(model) +
                      withoutComments(kCdnMapsConf) + nginx::requestLogFormat(model) +
                      visitorMaps(model) + nginx::admissionMaps(model.limits) +
                      nginx::cacheServers(model);
    if (model.keepsConnections) {
        out += withoutComments(kCdnBalancersConf);
    }
    if (!model.healthHeaders.empty()) {
        out += "    geo $edge_dollar {\n        default $;\n    }\n";
    }
    for (size_t i = 0; i < cdn.origins.size(); ++i) {
        out += nginx::stepOf(cdn.origins, i) + nginx::originServer(model, cdn.origins[i]);
    }
    return fittedIntoAnnotation(out + publicFileMaps(model) + bucketUpstream(model) +
                                publicServer(model) + adminServer(model) + "}\n");
}

}  // namespace plan
