#include "plan/common/rate_limits.h"

#include <algorithm>
#include <set>

#include "base/text.h"

namespace plan {
namespace {

std::set<std::string> methodSetOf(const api::RateLimit& limit) {
    const auto methods = countedMethods(limit);
    if (methods.empty()) {
        return {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "any other"};
    }
    return {methods.begin(), methods.end()};
}

bool isWiderAndHigher(const api::RateLimit& earlier, const api::RateLimit& later) {
    return earlier.path.size() < later.path.size() &&
           earlier.requests * later.perSeconds > later.requests * earlier.perSeconds;
}

std::string rateLimitName(const std::vector<api::RateLimit>& limits, size_t index) {
    return "`resilience.rateLimits[" + std::to_string(index) + "]` (" + limits[index].path + ")";
}

// Returns a message if an earlier rate limit in the list matches requests that are meant for the
// limit at `index`, and otherwise "".
std::string shadowingMessage(const std::vector<api::RateLimit>& limits, size_t index) {
    const auto& limit = limits[index];
    auto left = methodSetOf(limit);
    std::string weakened;
    for (size_t earlier = 0; earlier < index; ++earlier) {
        if (!base::lowerCase(limit.path).starts_with(base::lowerCase(limits[earlier].path))) {
            continue;
        }
        std::vector<std::string> taken;
        for (const auto& method : methodSetOf(limits[earlier])) {
            if (left.erase(method) > 0) {
                taken.emplace_back(method);
            }
        }
        if (left.empty()) {
            return "never applies, because " + rateLimitName(limits, earlier) +
                   " matches its requests first: move it before that limit, or remove it";
        }
        if (weakened.empty() && !taken.empty() && isWiderAndHigher(limits[earlier], limit)) {
            weakened.append("does not apply to ")
                .append(base::join(taken, ", "))
                .append(", because ");
            weakened.append(rateLimitName(limits, earlier));
            weakened.append(
                " matches them first: move it before that limit, or narrow its `methods`");
        }
    }
    return weakened;
}

}  // namespace

std::vector<std::string> countedMethods(const api::RateLimit& limit) {
    auto out = limit.methods;
    if (std::ranges::count(out, "GET") > 0 && std::ranges::count(out, "HEAD") == 0) {
        out.emplace_back("HEAD");
    }
    return out;
}

std::vector<std::string> shadowedRateLimits(const std::vector<api::RateLimit>& limits) {
    std::vector<std::string> out;
    for (size_t index = 1; index < limits.size(); ++index) {
        if (const auto shadow = shadowingMessage(limits, index); !shadow.empty()) {
            out.push_back(rateLimitName(limits, index).append(" ").append(shadow));
        }
    }
    return out;
}

}  // namespace plan
