#include "plan/loadbalancer/haproxy/maintenance.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

constexpr const char* kWhileInterrupted = " { nbsrv(interruption) gt 1 }";

}  // namespace

std::string maintenancePage(const api::Maintenance& maintenance) {
    return maintenance.page.empty() ? std::string(kLoadbalancerHaproxyMaintenanceHtml)
                                    : maintenance.page;
}

std::string maintenanceRules(const HaproxyModel& model) {
    const auto retryAfter =
        model.maintenanceRetryAfter ? model.maintenanceRetryAfter : model.interruptionRetryAfter;
    if (!retryAfter) {
        return "";
    }
    const std::string when = model.maintenanceRetryAfter ? "" : kWhileInterrupted;
    std::string out;
    // The health path still gets 200. A cloud load balancer or an edge whose check failed would
    // send its own error instead of the page.
    if (const auto path = distinctHealthPath(model.healthPath); !path.empty()) {
        out =
            "    http-request return status 200 if" + when + " { path " + asArgument(path) + " }\n";
    }
    return out +
           "    http-request return status 503 content-type \"text/html; charset=utf-8\" file "
           "/etc/scalableapp/" +
           kMaintenancePageFile + " hdr Retry-After " + std::to_string(*retryAfter) +
           " hdr Cache-Control no-store" + (when.empty() ? "" : " if" + when) + "\n";
}

std::string interruptionReadinessRule(const HaproxyModel& model, const std::string& path) {
    return model.interruptionRetryAfter ? "    http-request set-var(proc.seen) int(1) if { path " +
                                              path + " }" + kWhileInterrupted + "\n"
                                        : "";
}

std::string interruptionUsageField(const HaproxyModel& model) {
    return model.interruptionRetryAfter ? R"("interrupted":%[nbsrv(interruption),sub(1)],)" : "";
}

std::string interruptionBackend(const HaproxyModel& model) {
    return model.interruptionRetryAfter
               ? withoutComments(kLoadbalancerHaproxyInterruptionCfg) + "\n"
               : "";
}

std::string interruptionScript(const HaproxyModel& model) {
    return model.interruptionRetryAfter ? std::string(kLoadbalancerHaproxyInterruptionLua) : "";
}

}  // namespace plan
