#include "plan/loadbalancer/haproxy/retry.h"

#include "plan/common/filled.h"
#include "plan/loadbalancer/haproxy/embedded.h"

namespace plan {
namespace {

constexpr int64_t kWholeToken = 100;
// No token is left. Requests that are under way together may take more than there are, which is
// paid back before the next retry; and of two negative numbers HAProxy 2.6 takes the sum for the
// largest there is (`sub`), which would fill the reserve. So the count never gets that low.
constexpr int64_t kNoToken = 1'000'000'000;
// Retries that may come at once before the budget is felt.
constexpr int64_t kFullOfTokens = kNoToken + 10 * kWholeToken;

}  // namespace

bool waitsToRetry(const api::Resilience& resilience) {
    return resilience.retry && resilience.retry->baseMilliseconds > 0;
}

std::string retryVariables(const api::Resilience& resilience) {
    std::string out;
    if (waitsToRetry(resilience)) {
        // As long as what is under way may still have to be sent again.
        out += "    grace 2s\n";
    }
    if (resilience.retry) {
        out += "    set-var proc.tokens int(" + std::to_string(kFullOfTokens) + ")\n";
    }
    return out;
}

std::string budgetRules(const api::Retry& retry) {
    std::string cap = std::to_string(kFullOfTokens);
    std::string enough = std::to_string(kNoToken + kWholeToken);
    // Behind the hop, retries are seen as they come, and so is what they take.
    std::string here = retry.baseMilliseconds > 0 ? " if { stopping }" : "";
    return filled(withoutComments(kLoadbalancerHaproxyRetryBudgetCfg),
                  {{"percent", std::to_string(retry.budgetPercent)},
                   {"full", cap},
                   {"enough", enough},
                   {"condition", here},
                   {"token", std::to_string(kWholeToken)}});
}

std::string hopRules() {
    return "    option forwardfor\n"
           "    use_backend retry unless { stopping }\n";
}

std::string retryHop(const api::Retry& retry, int64_t requestSeconds, const std::string& routes) {
    // In the queue, at the pod, and the wait before: whoever gives up, it is not the hop.
    int64_t patience = 2 * requestSeconds + retry.maxMilliseconds / 1000 + 5;
    return filled(withoutComments(kLoadbalancerHaproxyAttemptCfg),
                  {{"streamPause", std::string(kLoadbalancerHaproxyStreamPauseCfg)},
                   {"retries", std::to_string(retry.attempts)},
                   {"patience", std::to_string(patience)},
                   {"request", std::to_string(requestSeconds * 1000)},
                   {"token", std::to_string(kWholeToken)}}) +
           routes + "\n";
}

std::string waitRules(const api::Retry& retry, const std::string& backend) {
    return filled(withoutComments(kLoadbalancerHaproxyRetryWaitCfg),
                  {{"base", std::to_string(retry.baseMilliseconds)},
                   {"longest", std::to_string(retry.maxMilliseconds)},
                   {"backend", backend}});
}

std::string otherPodRule() {
    return "    use-server %[var(txn.other)] if { var(txn.other) -m found }\n";
}

std::string retryScript() {
    return std::string(kLoadbalancerHaproxyRetryLua);
}

}  // namespace plan
