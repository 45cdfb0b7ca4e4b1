#include "chaos/probe/response.h"

#include <algorithm>

namespace chaos::probe {

void SearchedBody::add(std::string_view bytes) {
    head += bytes.substr(0, headSize - std::min(headSize, head.size()));
    if (missing.empty()) {
        return;
    }
    tail += bytes;
    if (tail.contains(missing)) {
        missing = {};
    }
    tail.erase(0, tail.size() - std::min(tail.size(), missing.size()));
}

Outcome outcomeOf(int status, bool noStore, const SearchedBody& body, const Exchange& exchange) {
    const int firstFailure = exchange.redirectsFail ? 300 : 400;
    if (exchange.expectStatus == 0 ? status < firstFailure : status == exchange.expectStatus) {
        if (!body.missing.empty()) {
            return Outcome::Unexpected;
        }
        const bool bodiless = status == 204 || status == 304;
        const bool isFallback = status == exchange.fallbackStatus && noStore &&
                                (bodiless || body.head == exchange.fallbackBody);
        return isFallback ? Outcome::Fallback : Outcome::Ok;
    }
    if (status >= 500) {
        return Outcome::Status5xx;
    }
    return status >= 400 ? Outcome::Status4xx : Outcome::Unexpected;
}

}  // namespace chaos::probe
