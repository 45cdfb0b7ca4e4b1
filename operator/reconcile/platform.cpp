#include "reconcile/platform.h"

#include <algorithm>
#include <sstream>

#include "base/text.h"

namespace reconcile {
namespace {

// Extracts the cluster domain from a `search` line of resolv.conf. The kubelet lists
// NAMESPACE.svc.DOMAIN, svc.DOMAIN and DOMAIN, followed by the node's own entries.
std::string domainInSearchLine(const std::string& line) {
    std::istringstream words(base::lowerCase(line));
    std::string previous;
    if (!(words >> previous) || previous != "search") {
        return "";
    }
    for (std::string entry; words >> entry; previous = entry) {
        if (entry.ends_with('.')) {
            entry.pop_back();
        }
        if (entry.starts_with("svc.") && previous.ends_with("." + entry)) {
            return entry.substr(entry.find('.') + 1);
        }
    }
    return "";
}

}  // namespace

bool isClusterDomain(const std::string& text) {
    constexpr size_t kLongest = 120;  // leaves room for the names of a Service and its namespace
    const auto isAllowed = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.';
    };
    return text.size() <= kLongest && std::ranges::all_of(text, isAllowed) &&
           !("." + text + ".").contains("..");
}

api::Platform detectPlatform(const std::string& resolvConf, const std::string& apiServer) {
    api::Platform out{.ipv6 = apiServer.contains(':')};
    std::istringstream lines(apiServer.empty() ? "" : resolvConf);
    for (std::string line; std::getline(lines, line);) {
        if (auto domain = domainInSearchLine(line); isClusterDomain(domain)) {
            out.domain = std::move(domain);
        }
    }
    return out;
}

}  // namespace reconcile
