#include "chaos/controller/schedule_reconciler.h"

#include <algorithm>

#include "chaos/controller/after_error.h"
#include "chaos/controller/owned_runs.h"
#include "chaos/controller/run_labels.h"
#include "chaos/model/kinds.h"
#include "chaos/schedule/standing.h"
#include "chaos/topology/topology.h"
#include "runtime/object_series.h"
#include "runtime/owner.h"

namespace chaos {
namespace {

using base::textAt;
using namespace std::chrono_literals;
using kube::ErrorKind;

constexpr const char* kProblem = "scalableapp_chaos_schedule_problem";
constexpr const char* kMissed = "scalableapp_chaos_schedule_missed_total";
constexpr const char* kStarted = "scalableapp_chaos_schedule_started_total";
// A far time is looked at again in between: clocks are set, and the longest timer is bounded.
constexpr auto kLongest = std::chrono::hours(1);

kube::ObjectKey keyOf(const base::Json& object) {
    return {textAt(object, "/metadata/namespace"), textAt(object, "/metadata/name")};
}

runtime::Metrics::Labels labelsOf(const kube::ObjectKey& key) {
    return {{"namespace", key.namespace_}, {"schedule", key.name}};
}

bool ownedBy(const kube::Object& object, const std::string& uid) {
    const auto& owners = object.meta().owners;
    return std::any_of(owners.begin(), owners.end(),
                       [&](const auto& owner) { return owner.uid == uid; });
}

}  // namespace

base::Result<base::Json> runOfSchedule(const base::Json& object, base::WallTime due) {
    auto name = textAt(object, "/metadata/name");
    base::Json metadata{
        {"name", schedule::runName(name, due)},
        {"namespace", textAt(object, "/metadata/namespace")},
        {"labels", runLabels(kScheduleLabel, name, textAt(object, "/spec/experiment/app"))}};
    base::Json spec{{"schedule", name}, {"scheduledAt", base::formatTime(due)}};
    if (const auto* asked = base::at(object, "/spec/experiment")) {
        spec.update(*asked);
    }
    return runtime::withController(
        {kChaosSchedules, keyOf(object), textAt(object, "/metadata/uid")}, kChaosRuns,
        {{"apiVersion", kChaosRuns.apiVersion()},
         {"kind", kChaosRuns.kind},
         {"metadata", metadata},
         {"spec", spec}});
}

ScheduleReconciler::ScheduleReconciler(kube::Client& client, EventSink events,
                                       runtime::Metrics& metrics, const base::Clock& clock,
                                       bool notifies)
    : client_(client),
      events_(std::move(events)),
      metrics_(metrics),
      clock_(clock),
      notifies_(notifies) {
    using enum runtime::Metrics::Kind;
    metrics_.define(kMissed, Counter,
                    "Times of chaos schedules that passed without a run, by reason");
    metrics_.define(kStarted, Counter, "Runs started by chaos schedules");
    metrics_.ofObjects().define(
        kProblem, "gauge", "1 for a chaos schedule that has stopped, has failed or proves nothing");
}

void ScheduleReconciler::publishProblem(const kube::ObjectKey& key, const ScheduleStatus& status) {
    std::map<std::string, double> reasons;
    if (const auto problem = schedule::problemOf(status)) {
        reasons[problem->reason] = 1;
    }
    metrics_.ofObjects().replace(key, {kProblem, "reason"}, reasons);
}

// Counted from nought: an increase is only seen of what was there before.
void ScheduleReconciler::count(const kube::ObjectKey& key,
                               const std::map<std::string, int64_t>& missed) {
    metrics_.count(kStarted, labelsOf(key), 0);
    for (const char* reason : schedule::kMissReasons) {
        auto labels = labelsOf(key);
        labels["reason"] = reason;
        auto found = missed.find(reason);
        metrics_.count(kMissed, labels,
                       found == missed.end() ? 0 : static_cast<double>(found->second));
    }
}

kube::ApiResult<void> ScheduleReconciler::lookAtApp(const kube::ObjectKey& app,
                                                    schedule::Seen& seen,
                                                    const std::stop_token& stop) {
    const auto got = client_.get(kScalableApps, app, stop);
    if (got) {
        const auto parsed = topology::parseApp((*got)->json());
        seen.appReadySince = parsed.readySince;
        seen.appBusy = parsed.activity.why;
    } else if (got.error().is(ErrorKind::NotFound)) {
        seen.appMissing = true;
    } else {
        return std::unexpected(got.error());
    }
    return {};
}

std::optional<runtime::Outcome> ScheduleReconciler::start(const base::Json& object,
                                                          base::WallTime due,
                                                          const std::stop_token& stop) {
    auto run = runOfSchedule(object, due);
    if (!run) {
        return runtime::Outcome::terminal(run.error().message);
    }
    auto created = client_.create(kChaosRuns, *run, stop);
    if (created) {
        metrics_.count(kStarted, labelsOf(keyOf(object)));
        return std::nullopt;
    }
    if (!created.error().is(ErrorKind::AlreadyExists)) {
        return afterError(created.error());
    }
    kube::ObjectKey key{textAt(object, "/metadata/namespace"), textAt(*run, "/metadata/name")};
    auto there = client_.get(kChaosRuns, key, stop);
    if (there && ownedBy(**there, textAt(object, "/metadata/uid"))) {
        return std::nullopt;
    }
    return runtime::Outcome::retry("ChaosRun " + key.name + " has another owner and is in the way");
}

std::optional<runtime::Outcome> ScheduleReconciler::carryOut(const base::Json& object,
                                                             const schedule::Decision& decision,
                                                             const std::stop_token& stop) {
    auto namespace_ = textAt(object, "/metadata/namespace");
    for (const auto& child : decision.abort) {
        base::Json patch{{"metadata",
                          {{"uid", child.uid},
                           {"annotations", {{kAbortAnnotation, "replaced by a later run"}}}}}};
        auto patched = client_.patch(kChaosRuns, {namespace_, child.name},
                                     kube::PatchType::MergePatch, patch, stop);
        if (!patched && !patched.error().is(ErrorKind::NotFound)) {
            return afterError(patched.error());
        }
    }
    if (decision.start) {
        return start(object, *decision.start, stop);
    }
    return std::nullopt;
}

runtime::Outcome ScheduleReconciler::settle(const base::Json& object, const ScheduleStatus& status,
                                            std::optional<base::WallTime> wakeAt,
                                            const std::stop_token& stop) {
    const auto* before = base::at(object, "/status");
    if (const auto after = api::toJson(status);
        before == nullptr || !base::sameJson(*before, after)) {
        base::Json patch{
            {"metadata", {{"resourceVersion", textAt(object, "/metadata/resourceVersion")}}},
            {"status", after}};
        if (before != nullptr) {
            for (const auto& field : before->items()) {
                patch["status"].emplace(field.key(),
                                        nullptr);  // removes it, unless it is still set
            }
        }
        auto written = client_.patch(kChaosSchedules, keyOf(object), kube::PatchType::MergePatch,
                                     patch, stop, "status");
        if (!written) {
            return afterError(written.error());
        }
    }
    publishProblem(keyOf(object), status);
    if (!wakeAt) {
        return runtime::Outcome::done();
    }
    auto pause = std::chrono::ceil<std::chrono::milliseconds>(*wakeAt - clock_.wall());
    return runtime::Outcome::after(std::clamp<std::chrono::milliseconds>(pause, 10ms, kLongest));
}

runtime::Outcome ScheduleReconciler::reconcile(const kube::ObjectKey& key,
                                               const runtime::ReconcileContext& context) {
    auto got = client_.get(kChaosSchedules, key, context.stop);
    if (!got && !got.error().is(ErrorKind::NotFound)) {
        return afterError(got.error());
    }
    if (!got || (*got)->meta().deleting) {
        publishProblem(key, {});
        return runtime::Outcome::done();
    }
    const auto object = (*got)->json();
    const auto stored = api::statusIn<ScheduleStatus>(object);
    const auto timetable = schedule::timetableOf(object, stored, clock_.wall());
    if (!timetable) {
        // Nothing is retried: only a change of the object can help.
        return settle(object,
                      schedule::statusOfInvalid(object, stored, timetable.error(), clock_.wall()),
                      std::nullopt, context.stop);
    }
    const auto& [spec, cron, zone] = *timetable;
    const auto runs = schedule::ownedRuns(client_, object, context.stop);
    if (!runs) {
        return afterError(runs.error());
    }
    auto seen = schedule::seenOf(object, stored, *timetable, *runs, clock_.wall());
    if (!spec.suspend) {
        if (const auto read = lookAtApp({key.namespace_, spec.app}, seen, context.stop); !read) {
            return afterError(read.error());
        }
    }
    const auto decision = schedule::decide(spec, cron, zone, seen);
    if (auto outcome = carryOut(object, decision, context.stop)) {
        return *outcome;
    }
    const auto status =
        schedule::statusOf({object, stored, *timetable, seen, decision, *runs, notifies_});
    auto outcome = settle(object, status, decision.wakeAt, context.stop);
    if (outcome.failed()) {
        return outcome;
    }
    count(key, decision.missed);
    for (const auto& told : decision.told) {
        events_({.regarding = {.apiVersion = kChaosSchedules.apiVersion(),
                               .kind = kChaosSchedules.kind,
                               .key = key,
                               .uid = (*got)->meta().uid},
                 .type = told.warning ? runtime::EventType::Warning : runtime::EventType::Normal,
                 .reason = told.reason,
                 .action = "Schedule",
                 .note = told.text});
    }
    for (const auto& child : decision.prune) {
        auto removed =
            client_.remove(kChaosRuns, {key.namespace_, child.name}, child.uid, context.stop);
        if (!removed && !removed.error().is(ErrorKind::NotFound)) {
            return afterError(removed.error());
        }
    }
    return outcome;
}

}  // namespace chaos
