#include "plan/loadbalancer/canary_share.h"

#include <algorithm>
#include <chrono>

#include "base/decimal.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/haproxy/config.h"

namespace plan {
namespace {

constexpr const char* kSharePoll = "canary/release";

std::string shareTime(base::WallTime time) {
    return std::to_string(std::chrono::system_clock::to_time_t(time));
}

VisitorCounts visitorCountsAt(const base::Json& object, const std::string& pointer) {
    const auto count = [&](const char* name) {
        constexpr int64_t kMost = 1'000'000'000'000;  // a cap, so that sums cannot overflow
        return std::clamp<int64_t>(base::intAt(object, pointer + name).value_or(0), 0, kMost);
    };
    return {.visitors = count("/visitors"),
            .failed = count("/failed"),
            .slow = count("/slow"),
            .rejected = count("/rejected"),
            .waiting = count("/waiting")};
}

// Summarizes a load balancer's report on the canary test. Each change in the summary triggers a
// reconcile. So the summary omits the exact number of visitors, which rises all the time: more
// successful visitors change no decision about the canary.
std::string shareDigest(const PodAnswer& answer) {
    const auto report = shareReportIn(answer).value_or(ShareReport{.test = -1});
    std::string out;
    for (const int64_t number : {report.test, report.draw, report.percent, report.servers,
                                 report.ofNew.failed, report.ofNew.slow, report.ofNew.rejected}) {
        out += std::to_string(number) + " ";
    }
    const auto& [ofNew, ofOld] = report.ofDraw;
    for (const bool fact : {ofNew.visitors > 0, ofOld.visitors > 0,
                            ofNew.isAtLeastHalf(ofNew.failed + ofNew.waiting)}) {
        out += fact ? '1' : '0';
    }
    return out;
}

}  // namespace

std::string shareText(const CanaryShare& share) {
    return shareTime(share.expiry) + " " + std::to_string(share.test) + ":" +
           std::to_string(share.percent) + ":" + std::to_string(share.slowMilliseconds) + ":" +
           shareTime(share.slowFrom) +
           (share.draw == 0 ? "" : "\ndraw " + std::to_string(share.draw));
}

void announceShare(const std::optional<CanaryShare>& share, const Observed& observed,
                   TierIntents& out) {
    annotatePods(observed, kBalancerTier, kShareAnnotation, share ? shareText(*share) : "", out);
}

std::optional<ShareReport> shareReportIn(const PodAnswer& answer) {
    const auto body = base::parseJson(answer.body);
    if (!body || !base::intAt(*body, "/test")) {
        return std::nullopt;
    }
    return ShareReport{.test = countAt(&*body, "/test"),
                       .percent = countAt(&*body, "/percent"),
                       .servers = countAt(&*body, "/servers"),
                       .ofNew = visitorCountsAt(*body, "/new"),
                       .ofOld = visitorCountsAt(*body, "/old"),
                       .draw = countAt(&*body, "/draw/id"),
                       .ofDraw = {.ofNew = visitorCountsAt(*body, "/draw/new"),
                                  .ofOld = visitorCountsAt(*body, "/draw/old")}};
}

bool terminatingBalancerHasShare(const Observed& observed) {
    return std::ranges::any_of(childrenOf(observed, kBalancerTier), [&](const base::Json* pod) {
        const auto expiry = base::leadingNumber(annotationOf(*pod, kShareAnnotation)).value_or(0);
        return expiry > std::chrono::system_clock::to_time_t(observed.now) &&
               base::at(*pod, "/metadata/deletionTimestamp") != nullptr && isActivePod(*pod);
    });
}

std::vector<PodRequest> sharePolls(const Observed& observed) {
    return pollEach(readyPodsOf(childrenOf(observed, kBalancerTier)),
                    {.id = kSharePoll,
                     .port = kBalancerAdminPort,
                     .path = "/release",
                     .within = std::chrono::seconds(1),
                     .every = std::chrono::seconds(1),
                     .digest = shareDigest});
}

std::vector<ShareReport> shareReports(const Observed& observed) {
    std::vector<ShareReport> out;
    for (const auto& [pod, answer] : answersTo(observed, kSharePoll)) {
        if (const auto report = shareReportIn(*answer)) {
            out.push_back(*report);
        }
    }
    return out;
}

}  // namespace plan
