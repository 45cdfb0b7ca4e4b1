#include "plan/status.h"

#include <algorithm>
#include <iterator>

#include "plan/common/requeue.h"
#include "plan/older_servers.h"
#include "plan/pending_restarts.h"
#include "plan/release/candidate.h"
#include "plan/safety_restart.h"
#include "plan/stage.h"
#include "plan/wiring.h"

namespace plan {
namespace {

using api::Condition;
using api::ScalableApp;
using base::Json;

// What is told about the app as a whole: the first tier that is not well.
struct Trouble {
    const Tier* tier = nullptr;
    std::string reason;
    std::string message;
    std::string since;  // of its cause; empty: not known
    bool needsHelp = false;
    bool known = false;    // a cause beyond "it is on its way"
    bool serving = false;  // it hurts nobody yet: the autoscaler cannot add pods
    Told told;             // the message as fields
    std::optional<base::WallTime> stepBeganAt;
};

Trouble troubleOf(const TierReport& report) {
    const auto& state = report.state;
    Trouble out;
    out.tier = report.tier;
    out.reason = state.doing.empty() ? "WaitingForPods" : state.doing;
    out.message = std::string(report.tier->name) + ": " + state.progress;
    out.serving = state.settled;
    out.stepBeganAt = report.stepBeganAt;
    out.told = {.tier = report.tier->name, .reason = out.reason, .cause = out.message};
    if (state.cause) {
        out.told = state.cause->told(report.tier->name);
        out.known = !state.cause->starting;
        out.needsHelp = state.cause->needsHelp && !report.causeIsOutdated;
        out.message = state.cause->text(report.tier->name);
        if (out.known) {
            out.reason = state.cause->reason;
            out.since = report.causeIsOutdated ? "" : state.cause->since;
        }
    }
    return out;
}

bool isTrouble(const TierState& state) {
    return !state.settled || (state.cause && !state.cause->starting);
}

// Zero pods are a wish: nothing is left to do, although nothing serves. Who waits for the
// application waits no longer, as for a Deployment of none.
bool atRest(const Trouble& trouble) {
    return trouble.reason == kScaledToZero;
}

bool isInFront(const Tier& tier) {
    return tier.proxy || tier.outside;
}

// Long work that no other tier waits for, such as a new standby's copy.
bool worksInBackground(const TierState& state) {
    return state.hasOwnTimeout && !state.preparing && !state.settled && state.serving &&
           (!state.cause || state.cause->starting);
}

// A tier that hurts before one that does not, a known cause before an unknown one: what is in front
// of no pods waits for nothing but them.
std::optional<Trouble> worst(const std::vector<TierReport>& reports, bool ofThisGeneration) {
    std::vector<Trouble> all;
    for (const auto& report : reports) {
        const bool hasNoDeadline = report.runsEarlierRelease || worksInBackground(report.state);
        if (isTrouble(report.state) && !(ofThisGeneration && hasNoDeadline)) {
            all.push_back(troubleOf(report));
        }
    }
    if (all.empty()) {
        return std::nullopt;
    }
    // Zero web pods explain why a tier in front of them waits, and no other tier's trouble.
    if (std::ranges::any_of(all, atRest) && std::ranges::any_of(all, [](const Trouble& trouble) {
            return !trouble.serving && !atRest(trouble) && !isInFront(*trouble.tier);
        })) {
        std::erase_if(all, [](const Trouble& trouble) {
            return atRest(trouble) || isInFront(*trouble.tier);
        });
    }
    auto weight = [](const Trouble& trouble) {
        // It may last for days while the previous release serves, and must not hide an outage.
        if (trouble.reason == kReleaseWithdrawn) {
            return 9;
        }
        return (trouble.serving ? 0 : 8) + (trouble.needsHelp ? 4 : 0) +
               (trouble.known || atRest(trouble) ? 2 : 0);
    };
    return *std::max_element(all.begin(), all.end(), [&](const Trouble& a, const Trouble& b) {
        return weight(a) < weight(b);
    });
}

constexpr const char* kChaosRunning = "ChaosRunning";
constexpr const char* kDeadlineReason = "ProgressDeadlineExceeded";

// True, and said of the spec as it is now.
bool stands(const api::Condition* condition, const ScalableApp& app) {
    return condition != nullptr && condition->status == api::kTrue &&
           condition->observedGeneration == app.generation;
}

// The test of a release takes as long as the spec or a person decides.
bool hasNoDeadline(const std::string& reason) {
    return reason == kTestingRelease || reason == kAwaitingPromotion;
}

base::WallTime beginInConditions(const ScalableApp& app, base::WallTime now) {
    base::WallTime begin = now;
    const auto* reconciling = api::findCondition(app.conditions, "Reconciling");
    if (stands(reconciling, app) && !hasNoDeadline(reconciling->reason) &&
        base::parseTime(reconciling->lastTransitionTime, begin)) {
        return begin;
    }
    // It began a deadline before it stalled, where that is why it stalled: a cause that stalled at
    // once and is gone has left a fresh deadline.
    const auto* stalled = api::findCondition(app.conditions, "Stalled");
    if (stands(stalled, app) && stalled->reason == kDeadlineReason &&
        base::parseTime(stalled->lastTransitionTime, begin)) {
        return begin - std::chrono::seconds(app.progressDeadlineSeconds);
    }
    return now;
}

// When the present step began: its cause's own time, else the last progress.
base::WallTime beginOf(const ScalableApp& app, const Trouble& trouble, base::WallTime now) {
    if (base::WallTime since; base::parseTime(trouble.since, since)) {
        return since;
    }
    const auto begin = beginInConditions(app, now);
    return std::max(begin, trouble.stepBeganAt.value_or(begin));
}

class Judge {
  public:
    Judge(const ScalableApp& app, const std::string& undone, base::WallTime now)
        : app_(app), undone_(undone), now_(now), conditions_(app.conditions) {}

    // `olderServers`: the result of stepsForOlderServers().
    void judge(const std::vector<TierReport>& reports, const std::string& olderServers) {
        if (olderServers.empty()) {
            judgeWhole(reports);
        } else {
            refuseOlderServers(olderServers);
        }
        std::vector<EventIntent> ofTiers;
        for (const auto& report : reports) {
            setTier(report);
            ofTiers.insert(ofTiers.end(), report.state.events.begin(), report.state.events.end());
        }
        events_.insert(events_.begin(), ofTiers.begin(), ofTiers.end());
    }

    const api::Conditions& conditions() const { return conditions_; }
    const Json& rootCause() const { return rootCause_; }  // null while Ready
    const std::vector<EventIntent>& events() const { return events_; }
    std::optional<std::chrono::milliseconds> requeueAfter() const { return lookAgain_; }

  private:
    // Unlike a pause, this state is nobody's wish, so the application is also Stalled.
    void refuseOlderServers(const std::string& steps) {
        set("Ready", false, kServersTooOld, steps);
        api::removeCondition(conditions_, "Reconciling");
        set("Stalled", true, kServersTooOld, steps);
        set(kPaused, true, kServersTooOld, steps);
        rootCause_ = statusOfCause({.reason = kServersTooOld, .cause = steps});
    }

    void judgeWhole(const std::vector<TierReport>& reports) {
        auto trouble = worst(reports, false);
        auto own = worst(reports, true);
        own = own && !own->serving && !atRest(*own) ? own : trouble;
        bool ready = undone_.empty() && (!trouble || trouble->serving || atRest(*trouble));
        if (undone_.empty()) {
            if (!ready) {
                restartDeadlineAfterTest(*own);
                if (!awaitsOwnTimeout(reports, *own)) {
                    decideStalled(*own);
                }
                rootCause_ = statusOfCause(trouble->told);
            }
            bool plain = !trouble || trouble->serving;
            set("Ready", ready, plain ? "Ready" : trouble->reason, readyMessage(reports, trouble));
            only("Reconciling", !ready && !stalled_, own);
        } else {
            set("Ready", false, kPaused, pausedMessage(trouble));
            rootCause_ = statusOfCause({.reason = kPaused, .cause = pausedMessage(trouble)});
            only("Reconciling", false, trouble);
        }
        only("Stalled", stalled_, own);
        setPaused();
        tell(ready, trouble);
    }

    void set(const char* type, bool value, const std::string& reason, const std::string& message) {
        set(type, value ? api::kTrue : api::kFalse, reason, message);
    }

    void set(const char* type, const char* status, const std::string& reason,
             const std::string& message) {
        api::setCondition(conditions_,
                          {.type = type,
                           .status = status,
                           .reason = reason,
                           .message = message,
                           .observedGeneration = app_.generation,
                           .lastTransitionTime = ""},
                          now_);
    }

    void only(const char* type, bool value, const std::optional<Trouble>& trouble) {
        const auto* before = api::findCondition(conditions_, type);
        if (before != nullptr && (!value || before->observedGeneration != app_.generation)) {
            api::removeCondition(conditions_, type);
        }
        if (value) {
            set(type, true, stalled_ && deadlineOver_ ? kDeadlineReason : trouble->reason,
                trouble->message);
        }
    }

    void restartDeadlineAfterTest(const Trouble& trouble) {
        const auto* before = api::findCondition(conditions_, "Reconciling");
        if (before != nullptr && hasNoDeadline(before->reason) && !hasNoDeadline(trouble.reason)) {
            api::removeCondition(conditions_, "Reconciling");
        }
    }

    // The clock restarts meanwhile, so that the next step has at least half of the deadline even if
    // no object shows when this one ended.
    bool awaitsOwnTimeout(const std::vector<TierReport>& reports, const Trouble& trouble) {
        if (trouble.known || trouble.needsHelp ||
            std::ranges::none_of(reports, [&](const TierReport& one) {
                return one.state.hasOwnTimeout && !one.state.settled &&
                       (one.tier == trouble.tier || !worksInBackground(one.state));
            })) {
            return false;
        }
        const std::chrono::seconds half(app_.progressDeadlineSeconds / 2);
        auto restart = beginInConditions(app_, now_) + half;
        if (now_ >= restart) {
            api::removeCondition(conditions_, "Reconciling");
            restart = now_ + half;
        }
        lookAgain_ = untilAfter(restart, now_);
        return true;
    }

    void decideStalled(const Trouble& trouble) {
        if (hasNoDeadline(trouble.reason)) {
            return;
        }
        if (trouble.needsHelp) {
            stalled_ = true;
            return;
        }
        auto deadline =
            beginOf(app_, trouble, now_) + std::chrono::seconds(app_.progressDeadlineSeconds);
        if (now_ >= deadline) {
            stalled_ = true;
            deadlineOver_ = true;
        } else {
            lookAgain_ = untilAfter(deadline, now_);
        }
    }

    static std::string readyMessage(const std::vector<TierReport>& reports,
                                    const std::optional<Trouble>& trouble) {
        if (trouble) {
            return trouble->message;
        }
        std::string out;
        for (const auto& report : reports) {
            out += (out.empty() ? "" : "; ") + std::string(report.tier->name) + ": " +
                   report.state.progress;
        }
        return out;
    }

    std::string pausedMessage(const std::optional<Trouble>& trouble) const {
        std::string out = "the operator only observes: " + undone_ +
                          "; to continue: kubectl scalableapp resume " + app_.name + " -n " +
                          app_.namespace_ + " (or `management: Manage`)";
        bool more = trouble && trouble->known && trouble->message != undone_;
        return more ? out + "; meanwhile " + trouble->message : out;
    }

    void setPaused() {
        if (app_.management == api::Management::Observe) {
            set(kPaused, true, "Observing",
                "`management` is `Observe`: differences are reported and not repaired");
        } else {
            api::removeCondition(conditions_, kPaused);
        }
    }

    void setTier(const TierReport& report) {
        const auto& state = report.state;
        std::string reason = state.serving ? "Serving" : "WaitingForPods";
        std::string message = state.progress;
        if (!state.serving) {
            Trouble trouble = troubleOf(report);
            reason = trouble.reason;
            message = trouble.message;
        }
        set(report.tier->condition, state.serving, reason, message);
        for (const auto& extra : state.conditions) {
            const char* status = extra.value ? api::kTrue : api::kFalse;
            set(extra.type.c_str(), extra.unknown ? api::kUnknown : status, extra.reason,
                extra.message);
        }
    }

    // Only what changed since the last status is worth an event.
    void tell(bool ready, const std::optional<Trouble>& trouble) {
        const auto* before = api::findCondition(app_.conditions, "Ready");
        bool wasReady = before != nullptr && before->status == api::kTrue;
        if (ready && !wasReady) {
            events_.push_back({.warning = false,
                               .reason = "Ready",
                               .action = "Reconcile",
                               .note = api::findCondition(conditions_, "Ready")->message});
        }
        if (undone_.empty() && trouble && trouble->known && !trouble->serving &&
            (before == nullptr || before->reason != trouble->reason)) {
            events_.push_back({.warning = true,
                               .reason = trouble->reason,
                               .action = "Reconcile",
                               .note = trouble->message});
        }
        if (deadlineOver_ && api::findCondition(app_.conditions, "Stalled") == nullptr) {
            events_.push_back({.warning = true,
                               .reason = kDeadlineReason,
                               .action = "Reconcile",
                               .note = api::findCondition(conditions_, "Stalled")->message});
        }
    }

    const ScalableApp& app_;
    const std::string& undone_;
    base::WallTime now_;
    api::Conditions conditions_;
    Json rootCause_;
    std::vector<EventIntent> events_;
    std::optional<std::chrono::milliseconds> lookAgain_;
    bool stalled_ = false;
    bool deadlineOver_ = false;
};

bool sets(const TierState& state, const char* type) {
    return std::any_of(state.conditions.begin(), state.conditions.end(),
                       [&](const ExtraCondition& extra) { return extra.type == type; });
}

// Conditions of tiers that are no longer asked for go with them.
void dropOldTiers(api::Conditions& conditions, const std::vector<TierReport>& reports) {
    for (const auto& tier : tiers()) {
        auto report = std::find_if(reports.begin(), reports.end(),
                                   [&](const TierReport& one) { return one.tier == &tier; });
        if (report == reports.end()) {
            api::removeCondition(conditions, tier.condition);
        }
        for (const char* type : tier.alsoSets) {
            if (report == reports.end() || !sets(report->state, type)) {
                api::removeCondition(conditions, type);
            }
        }
    }
}

// The order in which people read them, whatever became of them before.
void sortConditions(api::Conditions& conditions) {
    static const std::vector<std::string> kFirst{"Ready", "Reconciling", "Stalled", kPaused};
    std::stable_sort(conditions.begin(), conditions.end(),
                     [](const Condition& a, const Condition& b) {
                         auto rank = [](const Condition& condition) {
                             return std::find(kFirst.begin(), kFirst.end(), condition.type);
                         };
                         return rank(a) < rank(b);
                     });
}

void putWarning(Json& status, const std::string& tier, const Warning& warning) {
    if (status["warnings"].size() < kMostWarnings) {
        status["warnings"].push_back(
            {{"tier", tier}, {"reason", warning.reason}, {"message", warning.message}});
        if (!warning.pod.empty()) {
            status["warnings"].back()["pod"] = warning.pod;
        }
    }
}

void putTier(Json& status, const TierReport& report) {
    const auto& state = report.state;
    status[report.tier->name] = state.summary;
    if (!state.serving && state.cause) {
        status["causes"].push_back(statusOfCause(state.cause->told(report.tier->name)));
    }
    for (const auto& set : state.sets) {
        status["sets"].push_back(set);
    }
    for (const auto& operation : state.operations) {
        status["operations"].push_back(operation);
    }
    for (const auto& point : state.singlePoints) {
        status["singlePointsOfFailure"].push_back(
            {{"tier", point.tier}, {"what", point.what}, {"why", point.why}});
    }
    for (const auto& warning : state.warnings) {
        putWarning(status, report.tier->name, warning);
    }
    for (const auto& endpoint : state.endpoints) {
        status["endpoints"].push_back({{"name", endpoint.name}, {"address", endpoint.address}});
    }
    if (!state.effective.is_null()) {
        status["effective"][report.tier->name] = state.effective;
    }
}

void tellOfChaos(api::Conditions& conditions, const ScalableApp& app,
                 const std::optional<ChaosRun>& chaos, base::WallTime now) {
    if (!chaos) {
        api::removeCondition(conditions, kChaosRunning);
        return;
    }
    api::setCondition(conditions,
                      {.type = kChaosRunning,
                       .status = api::kTrue,
                       .reason = chaos->fault,
                       .message = "ChaosRun " + chaos->name +
                                  " is testing it; to abort: kubectl scalableapp chaos abort " +
                                  chaos->name + " -n " + app.namespace_,
                       .observedGeneration = app.generation,
                       .lastTransitionTime = ""},
                      now);
}

}  // namespace

Verdict judge(const ScalableApp& app, const std::vector<TierReport>& reports,
              const std::string& undone, const Observed& observed) {
    const auto now = observed.now;
    const auto& chaos = observed.chaos;
    Judge judge(app, undone, now);
    // planApp() has already searched a managed application, and found no older servers.
    const bool mayHaveOlderServers = app.management == api::Management::Observe;
    judge.judge(reports, mayHaveOlderServers ? stepsForOlderServers(app, observed.children) : "");
    auto conditions = judge.conditions();
    dropOldTiers(conditions, reports);
    tellOfChaos(conditions, app, chaos, now);
    auto pending = reportPendingRestarts(app, reports, now, conditions);
    auto safety = stepSafetyRestart(app, reports, observed, conditions);
    sortConditions(conditions);
    Verdict out;
    out.restartRequests = std::move(safety.requests);
    out.status = {{"observedGeneration", app.generation},
                  {"stage", stageOf(app)},
                  {"conditions", api::toJson(conditions)}};
    if (!judge.rootCause().is_null()) {
        out.status["rootCause"] = judge.rootCause();
    }
    for (const auto& warning : {safety.warning, pending.warning}) {
        if (warning) {
            putWarning(out.status, warning->first, warning->second);
        }
    }
    for (const auto& report : reports) {
        putTier(out.status, report);
    }
    for (const auto& mistake : wiringMistakes(app.candidate())) {
        // A copy that waits for its data has neither these tiers nor all its variables.
        if (out.status.contains(mistake.tier)) {
            putWarning(out.status, mistake.tier, mistake.warning);
        }
    }
    out.events = judge.events();
    std::ranges::move(safety.events, std::back_inserter(out.events));
    out.requeueAfter = judge.requeueAfter();
    for (const auto& report : reports) {
        sooner(out.requeueAfter, report.state.requeueAfter);
    }
    sooner(out.requeueAfter, pending.requeueAfter);
    sooner(out.requeueAfter, safety.requeueAfter);
    if (chaos) {
        sooner(out.requeueAfter, untilAfter(chaos->mustEndBy, now));
    }
    return out;
}

}  // namespace plan
