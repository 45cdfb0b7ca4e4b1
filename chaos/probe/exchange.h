// What a probe sends besides its URL and headers, and which responses count as success.
#pragma once

#include <string>

namespace chaos::probe {

struct Exchange {
    std::string method = "GET";
    std::string body = {};
    int expectStatus = 0;         // 0: any below 400
    std::string expectBody = {};  // the response's body has to contain it
    // The load balancer's static response, which is a failure whatever its status. 0: it has none.
    int fallbackStatus = 0;
    std::string fallbackBody = {};
    bool redirectsFail = false;  // without `expectStatus`, only 2xx is a success
};

}  // namespace chaos::probe
