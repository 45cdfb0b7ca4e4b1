#include "plan/loadbalancer/haproxy/request_log.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/embedded.h"
#include "plan/loadbalancer/haproxy/retry.h"

namespace plan {
namespace {

// HAProxy log formats for the JSON fields of a log line.
constexpr const char* kLoggedIdentity =
    R"x("time":"%[date,utime(%Y-%m-%dT%H:%M:%SZ)]","requestId":"%[var(txn.id)]")x";
constexpr const char* kLoggedRequest =
    R"x("method":"%[var(txn.method),json(utf8s)]","path":"%[var(txn.path),json(utf8s)]",)x"
    R"("status":%ST,"bytes":%B,"milliseconds":%Ta)";
constexpr const char* kLoggedPod =
    R"("pod":"%si","queueMilliseconds":%Tw,"podMilliseconds":%Tr,"end":"%ts")";
// The log format for the pod's address and timings, from the variable `txn.trace`
// ("POD|QUEUE_MS|POD_MS|END"). It is unset for a malformed request, so the numbers default to -1.
constexpr const char* kLoggedTrace =
    R"x("pod":"%[var(txn.trace),field(1,|),json(utf8s)]",)x"
    R"x("queueMilliseconds":%[str(),concat(,txn.trace,|-1),field(2,|),add(0)],)x"
    R"x("podMilliseconds":%[str(),concat(,txn.trace,|-1|-1),field(3,|),add(0)])x";

bool logsAcrossHops(const HaproxyModel& model) {
    return model.requestLogs && (waitsToRetry(model.resilience) || model.canary);
}

}  // namespace

std::string requestLogRules(const HaproxyModel& model) {
    if (!model.requestLogs) {
        return "";
    }
    const auto request = std::string(kLoggedIdentity) + "," + kLoggedRequest + ",";
    return withoutComments(kLoadbalancerHaproxyRequestLogCfg) +
           (logsAcrossHops(model) ? filled(withoutComments(kLoadbalancerHaproxyRequestLogHopCfg),
                                           {{"members", request + kLoggedTrace}})
                                  : "    log-format '{" + request + kLoggedPod + "}'\n");
}

std::string podTraceRules(const HaproxyModel& model) {
    return logsAcrossHops(model) ? withoutComments(kLoadbalancerHaproxyRequestLogTraceCfg) : "";
}

std::string attemptLogRules(const HaproxyModel& model) {
    return model.requestLogs
               ? filled(withoutComments(kLoadbalancerHaproxyRequestLogAttemptCfg),
                        {{"members", std::string(kLoggedIdentity) + "," + kLoggedPod}})
               : "";
}

}  // namespace plan
