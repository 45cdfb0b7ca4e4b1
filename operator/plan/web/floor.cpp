#include "plan/web/floor.h"

#include <algorithm>
#include <cmath>

#include "api/condition.h"
#include "plan/common/apportion.h"
#include "plan/common/children.h"
#include "plan/common/load_minimum.h"
#include "plan/common/names.h"
#include "plan/common/requeue.h"
#include "plan/common/rollout.h"
#include "plan/loadbalancer/load_report.h"
#include "plan/pod/web_pods.h"
#include "plan/web/hold.h"
#include "plan/web/schedules.h"
#include "plan/web/surge.h"

namespace plan {
namespace {

constexpr std::chrono::seconds kDoublingPeriod{15};
// How long scaling stays on hold after the cause has ended, so that the requests that piled up can
// drain and leave the mean.
constexpr auto kHoldAfterCause = Gauge::kMeanOver + std::chrono::seconds(5);
constexpr std::chrono::seconds kCheckHoldEvery{3};
// The least time for which a surge's pods stay, even without a stabilization window, so that the
// mean of the requests in flight can catch up.
constexpr std::chrono::seconds kSurgeKeptAtLeast{30};

// The settings for scaling by requests. The struct has no references, as a poll's digest keeps a
// copy.
struct RequestTarget {
    int64_t perPod;
    int64_t least;
    int64_t most;

    int64_t bounded(int64_t pods) const { return std::max(least, std::min(pods, most)); }
    int64_t podsFor(double requests) const {
        return bounded(static_cast<int64_t>(std::ceil(requests / static_cast<double>(perPod))));
    }
    bool isExceededBy(const Level& level) const {
        return level.mean > static_cast<double>(perPod * most);
    }
    // Returns the next floor, which rises with the mean of the requests and falls only with their
    // peak.
    int64_t nextFloor(int64_t floor, const Level& level) const {
        return std::max(podsFor(level.mean),
                        level.peak ? std::min(floor, podsFor(*level.peak)) : floor);
    }
};

RequestTarget requestTargetOf(const api::ScalableApp& app) {
    return {.perPod = *app.web.autoscaling->targetConcurrentRequests,
            .least = leastPods(app),
            .most = app.web.autoscaling->maxReplicas};
}

int64_t lastRequestFloor(const api::ScalableApp& app) {
    return requestTargetOf(app).bounded(
        base::intAt(app.remembered.scaling, "/requestMinReplicas").value_or(0));
}

std::optional<base::WallTime> rememberedTime(const api::ScalableApp& app, const char* pointer) {
    base::WallTime time;
    return base::parseTime(base::textAt(app.remembered.scaling, pointer), time)
               ? std::optional(time)
               : std::nullopt;
}

int64_t askedWebPods(const Observed& observed) {
    int64_t out = 0;
    for (const auto* child : childrenOf(observed, kWebTier)) {
        out += base::viewAt(*child, "/kind") == "Deployment" ? countAt(child, "/spec/replicas") : 0;
    }
    return out;
}

// Returns `status.web.scaling.held`, or null if the floor may rise.
base::Json heldSummary(const api::ScalableApp& app, const Observed& observed, int64_t pods) {
    if (const auto hold = scalingHold(app, observed, pods)) {
        return {{"tier", hold->tier},
                {"reason", hold->reason},
                {"message", "requests pile up, but more web pods would not help: " + hold->tier +
                                ": " + hold->message}};
    }
    const auto* before = base::at(app.remembered.scaling, "/held");
    const auto clearedAt = rememberedTime(app, "/held/clearedAt").value_or(observed.now);
    if (before == nullptr || observed.now >= clearedAt + kHoldAfterCause) {
        return nullptr;
    }
    auto out = *before;
    out["clearedAt"] = base::formatTime(clearedAt);
    return out;
}

// Returns the floor, raised towards `wanted`. Every rise restarts kDoublingPeriod, so that the
// floor at most doubles in any 15 s, except in a surge.
int64_t riseTowards(int64_t wanted, const std::optional<Surge>& surge, const api::ScalableApp& app,
                    const Observed& observed, WebFloor& out) {
    const int64_t floor = lastRequestFloor(app);
    const int64_t pods = std::max(floor, askedWebPods(observed));
    if (auto held = heldSummary(app, observed, pods); !held.is_null()) {
        out.summary["held"] = std::move(held);
        sooner(out.requeueAfter, kCheckHoldEvery);
        return floor;
    }
    auto raisedAt = rememberedTime(app, "/raisedAt");
    int64_t from = raisedAt && observed.now < *raisedAt + kDoublingPeriod
                       ? base::intAt(app.remembered.scaling, "/raisedFrom").value_or(pods)
                       : pods;
    int64_t raised = std::max(floor, std::min(wanted, 2 * from));
    if (surge) {
        raised = std::max(raised, surge->pods);
        from = std::max(from, raised / 2);  // the surge's pods get a whole period to start
        out.summary["surge"] = {{"at", base::formatTime(observed.now)},
                                {"podRequestsPerMinute", surge->podRequestsPerMinute}};
    }
    if (raised > floor) {
        raisedAt = std::chrono::ceil<std::chrono::seconds>(observed.now);
        out.summary["raisedAt"] = base::formatTime(*raisedAt);
        out.summary["raisedFrom"] = from;
    }
    if (raised < wanted && raisedAt) {
        sooner(out.requeueAfter, untilAfter(*raisedAt + kDoublingPeriod, observed.now));
    }
    return raised;
}

// Returns true while the floor must not fall, because the peak does not show the last surge yet.
bool keepLastSurge(const api::ScalableApp& app, const Observed& observed, WebFloor& out) {
    const auto at = rememberedTime(app, "/surge/at");
    const auto kept =
        std::max(kSurgeKeptAtLeast,
                 std::chrono::seconds(app.web.autoscaling->scaleDownStabilizationSeconds));
    if (!at || observed.now >= *at + kept) {
        return false;
    }
    out.summary["surge"] = app.remembered.scaling.at("surge");
    sooner(out.requeueAfter, untilAfter(*at + kept, observed.now));
    return true;
}

std::optional<Surge> surgeAbove(int64_t floor, const api::ScalableApp& app,
                                const Observed& observed, const Level& level) {
    auto out = level.rates ? surgeOf(app, observed, *level.rates) : std::nullopt;
    if (out) {
        out->pods = requestTargetOf(app).bounded(out->pods);
    }
    return out && out->pods > floor ? out : std::nullopt;
}

int64_t requestFloor(const api::ScalableApp& app, const Observed& observed, WebFloor& out) {
    for (const char* key : {"raisedAt", "raisedFrom"}) {
        if (app.remembered.scaling.contains(key)) {
            out.summary[key] = app.remembered.scaling.at(key);
        }
    }
    const int64_t before = lastRequestFloor(app);
    const int64_t least = keepLastSurge(app, observed, out) ? before : 0;
    const auto level = observed.levels.find(kRequestsGauge);
    if (level == observed.levels.end() || app.maintenance.enabled) {
        return before;
    }
    const int64_t wanted = std::max(least, requestTargetOf(app).nextFloor(before, level->second));
    const auto surge = surgeAbove(before, app, observed, level->second);
    const int64_t floor =
        wanted > before || surge ? riseTowards(wanted, surge, app, observed, out) : wanted;
    if (floor != before) {
        // The plan is repeated soon, because the poll's digest still uses the old floor.
        sooner(out.requeueAfter, std::chrono::seconds(1));
    }
    return floor;
}

std::optional<int64_t> requestsIn(const PodAnswer& answer) {
    const auto report = loadReportIn(answer);
    return report ? std::optional(report->inFlight + report->queued) : std::nullopt;
}

}  // namespace

bool hasFloor(const api::ScalableApp& app) {
    return app.scalesByRequests() ||
           (app.web.autoscaling && !app.web.autoscaling->schedules.empty());
}

std::optional<WebFloor> floorOf(const api::ScalableApp& app, const Observed& observed) {
    if (!hasFloor(app)) {
        return std::nullopt;
    }
    WebFloor out{.replicas = leastPods(app),
                 .from = leastPods(app) > app.web.leastReplicas() ? "Zones" : "Spec"};
    if (app.management == api::Management::Observe) {
        out.summary = app.remembered.scaling;
        out.summary.erase("held");
    } else {
        if (app.scalesByRequests()) {
            const int64_t floor = requestFloor(app, observed, out);
            out.summary["requestMinReplicas"] = floor;
        }
        auto scheduled = scheduledMinimum(app, observed);
        if (scheduled.replicas > 0) {
            out.summary["scheduleMinReplicas"] = scheduled.replicas;
        }
        sooner(out.requeueAfter, scheduled.requeueAfter);
        out.problem = std::move(scheduled.problem);
    }
    const auto raise = [&](const char* pointer, const char* from) {
        const auto pods =
            std::min(base::intAt(out.summary, pointer).value_or(0), app.web.mostReplicas());
        if (pods > out.replicas) {
            out.replicas = pods;
            out.from = from;
        }
    };
    raise("/scheduleMinReplicas", "Schedule");
    raise("/requestMinReplicas", "Requests");
    return out;
}

int64_t shareOfFloor(const api::ScalableApp& app, const WebFloor& floor, const Handover& handover,
                     const WebGroup& group) {
    const auto zone = std::ranges::find(app.zones, group.zone, &api::Zone::name);
    if (zone == app.zones.end()) {
        return floor.replicas;
    }
    const auto parts = shares(floor.replicas, zoneWeights(app, handover.lost()));
    return parts[static_cast<size_t>(zone - app.zones.begin())];
}

std::string floorRules(const api::ScalableApp& app) {
    const auto& scaling = *app.web.autoscaling;
    std::string out;
    if (scaling.targetConcurrentRequests) {
        out = std::to_string(*scaling.targetConcurrentRequests) + " requests in flight per pod";
    }
    for (const auto& schedule : scaling.schedules) {
        out += (out.empty() ? "" : "; ") + std::to_string(schedule.minReplicas) + " pods for " +
               std::to_string(schedule.minutes) + " minutes from " + schedule.start + " " +
               schedule.timeZone;
    }
    return out;
}

bool requestsNeedMorePods(const api::ScalableApp& app, const Observed& observed) {
    const auto level = observed.levels.find(kRequestsGauge);
    return app.scalesByRequests() && level != observed.levels.end() &&
           requestTargetOf(app).isExceededBy(level->second) &&
           !scalingHold(app, observed, app.web.mostReplicas());
}

void reportFloor(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    const auto floor = floorOf(app, observed);
    if (!floor) {
        return;
    }
    if (!floor->summary.empty()) {
        out.summary["scaling"] = floor->summary;
    }
    out.effective["minReplicas"] = floor->replicas;
    out.effective["minReplicasFrom"] = floor->from;
    sooner(out.requeueAfter, floor->requeueAfter);
    const auto* held = base::at(floor->summary, "/held");
    if (held == nullptr) {
        return;
    }
    const auto message = base::textAt(*held, "/message");
    out.conditions.push_back({.type = kScalingHeld,
                              .value = true,
                              .reason = base::textAt(*held, "/reason"),
                              .message = message});
    out.warnings.push_back({.reason = kScalingHeld, .message = message});
    if (api::findCondition(app.conditions, kScalingHeld) == nullptr) {
        out.events.push_back(
            {.warning = true, .reason = kScalingHeld, .action = "Scale", .note = message});
    }
}

std::vector<PodRequest> floorPolls(const api::ScalableApp& app, const Observed& observed) {
    // Nothing is polled in maintenance. The floor then stays, so the pods are still there
    // afterwards.
    if (!app.scalesByRequests() || app.maintenance.enabled) {
        return {};
    }
    const Gauge requests{
        .name = kRequestsGauge,
        .read = requestsIn,
        .peakOver = std::chrono::seconds(app.web.autoscaling->scaleDownStabilizationSeconds),
        .digest =
            [target = requestTargetOf(app), floor = lastRequestFloor(app)](const Level& level) {
                const bool maySurge =
                    floor < target.most && level.rates && looksLikeSurge(*level.rates);
                return std::to_string(target.nextFloor(floor, level)) +
                       (target.isExceededBy(level) ? "+" : "") +
                       (maySurge ? " " + std::to_string(level.rates->arriving) : "");
            },
        .totals = requestTotalsIn};
    auto out = holdPolls(app, observed);
    for (auto& poll : loadPolls(observed)) {
        poll.gauge = requests;
        out.push_back(std::move(poll));
    }
    return out;
}

void recoverFloor(const api::ScalableApp& app, const Observed& observed, api::Remembered& out) {
    if (!app.scalesByRequests() || app.remembered.planned) {
        return;
    }
    for (const auto* child : childrenOf(observed, kWebTier)) {
        if (const auto total = loadMinimumOf(*child)) {
            out.scaling["requestMinReplicas"] = *total;
        }
    }
}

}  // namespace plan
