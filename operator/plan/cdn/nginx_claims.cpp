#include "plan/cdn/nginx_claims.h"

#include <string_view>
#include <vector>

#include "plan/common/forwarded_headers.h"

namespace plan::nginx {
namespace {

// Returns the name, followed by each spelling that has underscores for some of its hyphens.
// CGI-style servers read them all as the same header.
std::vector<std::string> spellingsOf(std::string_view name) {
    std::vector<std::string> out{std::string(name)};
    for (size_t at = name.find('-'); at != std::string_view::npos; at = name.find('-', at + 1)) {
        for (size_t i = 0, count = out.size(); i < count; ++i) {
            auto spelling = out[i];
            spelling[at] = '_';
            out.push_back(std::move(spelling));
        }
    }
    return out;
}

// Returns the directives that remove a header in each of its spellingsOf(), starting at index
// `first`. They share one line to keep the configuration short, because many locations repeat them.
std::string removalOf(std::string_view name, size_t first) {
    const auto spellings = spellingsOf(name);
    std::string out = "           ";
    for (size_t i = first; i < spellings.size(); ++i) {
        out += " proxy_set_header " + spellings[i] + " \"\";";
    }
    return out + "\n";
}

}  // namespace

std::string withoutClaims(const NginxModel& model) {
    std::string out;
    for (const char* name : kOwnForwardedHeaders) {
        out += removalOf(name, 1);
    }
    if (model.trustedProxies) {
        out += "            proxy_set_header X-Forwarded-Proto $edge_scheme;\n";
        for (const char* name : kUntrustedForwardedHeaders) {
            out += removalOf(name, 0);
        }
    }
    return out;
}

}  // namespace plan::nginx
