#include "plan/workers/backlog.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "plan/cache/lists.h"
#include "plan/common/polls.h"
#include "plan/queue/backlog.h"
#include "plan/workers/scaling.h"

namespace plan {
namespace {

constexpr std::chrono::seconds kEvery{2};
constexpr std::chrono::seconds kLongSilence{15};

std::string listPollOf(const api::Worker& worker) {
    return "workers/lists/" + worker.name;
}

std::string neededFor(const api::WorkerScaling& scaling, std::optional<int64_t> backlog) {
    return backlog ? std::to_string(workersNeeded(scaling, *backlog)) +
                         (needsMoreThanMaximum(scaling, *backlog) ? "+" : "")
                   : "";
}

}  // namespace

std::vector<PodRequest> workerBacklogPolls(const api::ScalableApp& app, const api::Worker& worker,
                                           const Observed& observed) {
    const auto digestOf = [scaling = worker.scaling, exact = reportsBacklog(worker, observed)](
                              std::optional<int64_t> backlog) {
        return exact && backlog ? std::to_string(*backlog) : neededFor(scaling, backlog);
    };
    if (worker.redisLists.empty()) {
        return backlogPolls(
            observed, kEvery,
            [digestOf, queue = nameInBroker(app, worker.queue)](const PodAnswer& answer) {
                return digestOf(backlogIn(answer, queue));
            });
    }
    auto digest = [digestOf](const PodAnswer& answer) { return digestOf(listsIn(answer).length); };
    return listPolls(app, observed,
                     {.id = listPollOf(worker), .path = "", .every = kEvery, .digest = digest},
                     worker.redisLists);
}

bool reportsBacklog(const api::Worker& worker, const Observed& observed) {
    return observed.chaos && (!worker.queue.empty() || !worker.redisLists.empty());
}

std::optional<int64_t> workerBacklog(const api::ScalableApp& app, const api::Worker& worker,
                                     const Observed& observed) {
    return worker.redisLists.empty() ? backlogOf(observed, nameInBroker(app, worker.queue))
                                     : listsOf(observed, listPollOf(worker)).length;
}

bool backlogIsSilent(const api::Worker& worker, const Observed& observed,
                     std::chrono::seconds time) {
    const auto poll = listPollOf(worker);
    return worker.redisLists.empty()
               ? brokersAreSilent(observed, time)
               : answersTo(observed, poll).empty() && silentFor(time, observed, poll) > 0;
}

std::optional<Cause> listProblem(const api::Worker& worker, const Observed& observed) {
    const auto poll = listPollOf(worker);
    const auto lists = listsOf(observed, poll);
    Cause out{.reason = "BacklogUnknown"};
    const auto answers = answersTo(observed, poll);
    if (lists.notAList && *lists.notAList < worker.redisLists.size()) {
        out.subject = worker.redisLists[*lists.notAList];
        out.detail = "this key is not a Redis list: remove it from `workers[].redis.lists`";
    } else if (!lists.length && !answers.empty() && answers.begin()->second->status == 401) {
        out.detail =
            "Redis refuses the operator's password: restore the Secret `scalableapp-key` that it "
            "was created with";
    } else if (!worker.redisLists.empty() && backlogIsSilent(worker, observed, kLongSilence)) {
        out.detail =
            "Redis does not answer the operator on port 6379: allow that in your NetworkPolicies";
    } else {
        return std::nullopt;
    }
    return out;
}

}  // namespace plan
