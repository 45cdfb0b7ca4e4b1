// What becomes of an expired copy that its origin does not renew (README.md). All rules share these
// parts, and `$edge_rule` selects what differs, so that a long list of rules stays short.
#include <functional>

#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"

namespace plan::nginx {
namespace {

using ValueOfRule = std::function<std::string(const api::CdnPath&, const std::string& index)>;

std::string mapOfRules(const api::Cdn& cdn, const std::string& variable, const ValueOfRule& of) {
    std::string out = "    map $edge_rule " + variable + " {\n";
    for (size_t i = 0; i < cdn.paths.size(); ++i) {
        const std::string index = number(static_cast<int64_t>(i));
        if (const auto value = cdn.paths[i].isCached() ? of(cdn.paths[i], index) : "";
            !value.empty()) {
            out.append("        ").append(index).append(" \"").append(value).append("\";\n");
        }
    }
    return out + "    }\n";
}

std::string keyVariable(const api::CdnPath& /*path*/, const std::string& index) {
    return "$edge_key_" + index;
}

std::string addedAge(const api::CdnPath& path, const std::string& /*index*/) {
    return path.ttlFromOrigin ? "$edge_age" : "";
}

std::string addedVary(const api::CdnPath& path, const std::string& /*index*/) {
    std::string out;
    for (const auto& header : headersHandledByEdge(path)) {
        out.append(out.empty() ? "" : ", ").append(header);
    }
    return out;
}

// nginx allows ten internal redirects. On a leaving edge, a HEAD that goes through all attempts to
// the next origin has none to spare for @whole.
std::string repetitionLocation(const api::Cdn& cdn) {
    return cdn.origins.front().isWeb() && !hasOnlyWebOrigin(cdn) ? "@attempt-1" : "@whole";
}

}  // namespace

std::string expiredMaps(const api::Cdn& cdn) {
    return withoutComments(kCdnWithdrawalConf) +
           filled(withoutComments(kCdnExpiredMapsConf), {{"repetition", repetitionLocation(cdn)}}) +
           mapOfRules(cdn, "$edge_key", keyVariable) +
           mapOfRules(cdn, "$edge_client", clientCacheControl) +
           mapOfRules(cdn, "$edge_added_age", addedAge) +
           mapOfRules(cdn, "$edge_added_vary", addedVary);
}

std::string eraserServer() {
    return upstream("eraser", member("eraser")) +
           filled(withoutComments(kCdnEraserConf),
                  {{"server", serverOn("eraser")}, {"epochFolder", kEdgeEpochFolder}});
}

std::string expiredLocations(const NginxModel& model) {
    return filled(withoutComments(kCdnExpiredConf),
                  {{"requestId", requestIdHeader(model)}, {"host", model.webHost}});
}

}  // namespace plan::nginx
