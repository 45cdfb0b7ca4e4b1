// What a probe sends besides its URL and headers, and which responses count as success.
#pragma once

#include <string>

namespace chaos::probe {

struct Exchange {
    std::string method = "GET";
    std::string body = {};
    int expectStatus = 0;         // 0 accepts any status below 400
    std::string expectBody = {};  // text that the response body must contain
    // The load balancer's static response, which always counts as a failure. 0 means that there is
    // none.
    int fallbackStatus = 0;
    std::string fallbackBody = {};
    bool redirectsFail = false;  // without `expectStatus`, only 2xx is a success
};

}  // namespace chaos::probe
