#include "plan/loadbalancer/haproxy/load.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/breaker.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {

std::string loadCountRule(const HaproxyModel& model) {
    const auto path = distinctHealthPath(model.healthPath);
    return "    http-request track-sc0 int(1) table load.requests if !{ req.hdr(upgrade) -i "
           "websocket } !{ var(txn.home_check_at) -m found }" +
           (path.empty() ? "" : " !{ path " + asArgument(path) + " }") +
           "\n    http-response sc-inc-gpc0(0) if { status lt 500 } !{ res.hdr(" + kDegradedHeader +
           ") -m found }\n";
}

std::string loadTable() {
    return "backend load.requests\n    stick-table type integer size 16 store "
           "conn_cur,http_req_cnt,gpc0\n\n";
}

std::string loadReportRules(const HaproxyModel& model, const std::vector<std::string>& backends) {
    std::string out =
        "    http-request set-var(txn.queued) int(0)\n"
        "    http-request set-var(txn.tripped) int(0)\n";
    for (const auto& backend : backends) {
        out += "    http-request set-var(txn.queued) queue(" + backend + "),add(txn.queued)\n";
    }
    if (model.resilience.circuitBreaker) {
        out +=
            "    http-request set-var(txn.tripped) int(1) if { var(proc.open_until) -m int gt 0 "
            "}\n";
    }
    return out + withoutComments(kLoadbalancerHaproxyLoadReportCfg);
}

}  // namespace plan
