#include "plan/loadbalancer/haproxy/maintenance.h"

#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::string maintenancePage(const api::Maintenance& maintenance) {
    return maintenance.page.empty() ? std::string(kLoadbalancerHaproxyMaintenanceHtml)
                                    : maintenance.page;
}

std::string maintenanceRules(int64_t retryAfterSeconds, const std::string& healthPath) {
    std::string out;
    // A cloud load balancer or an edge whose check failed would send its own error instead of the page.
    if (const auto path = distinctHealthPath(healthPath); !path.empty()) {
        out = "    http-request return status 200 if { path " + asArgument(path) + " }\n";
    }
    return out +
           "    http-request return status 503 content-type \"text/html; charset=utf-8\" file "
           "/etc/scalableapp/" +
           kMaintenancePageFile + " hdr Retry-After " + std::to_string(retryAfterSeconds) +
           " hdr Cache-Control no-store\n";
}

}  // namespace plan
