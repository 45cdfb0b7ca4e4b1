// What a probe sends besides its URL and headers, and which responses count as success.
#pragma once

#include <string>

namespace chaos::probe {

struct Exchange {
    std::string method = "GET";
    std::string body = {};
    int expectStatus = 0;         // 0 accepts any status below 400
    std::string expectBody = {};  // text that the response body must contain
    // The status code of the load balancer's static fallback response, or 0 if there is none. That
    // response always counts as a failure.
    int fallbackStatus = 0;
    std::string fallbackBody = {};
    bool redirectsFail = false;  // if true and `expectStatus` is 0, only 2xx is a success
};

}  // namespace chaos::probe
