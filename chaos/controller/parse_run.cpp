// Converts a ChaosRun object into the run::Run that the state machine takes.
#include "api/labels.h"
#include "api/object.h"
#include "chaos/controller/run_reconciler.h"
#include "chaos/model/kinds.h"
#include "chaos/model/paused.h"
#include "chaos/model/restore.h"
#include "chaos/report/reason_text.h"
#include "chaos/schedule/objects.h"
#include "chaos/verdict/verdict.h"
#include "runtime/finalizer.h"

namespace chaos {
namespace {

std::string annotation(const base::Json& object, const char* key) {
    const auto* annotations = base::at(object, "/metadata/annotations");
    auto value = annotations == nullptr ? base::Json() : annotations->value(key, base::Json());
    return value.is_string() ? value.get<std::string>() : "";
}

std::optional<run::Maker> makerOf(const base::Json& object) {
    const auto scheduleName = base::textAt(object, "/spec/schedule");
    run::Maker out{
        .isSchedule = !scheduleName.empty(),
        .name = scheduleName.empty() ? base::textAt(object, "/spec/experiment") : scheduleName,
        .ownerUid = "",
        .generation = base::intAt(object, "/spec/generation").value_or(0)};
    if (out.name.empty()) {
        return std::nullopt;
    }
    const auto owner = api::controllerOf(object);
    if (owner.name == out.name &&
        owner.kind == (out.isSchedule ? kChaosSchedules : kChaosExperiments).kind) {
        out.ownerUid = owner.uid;
    }
    return out;
}

}  // namespace

base::Result<run::Run> parseRun(const base::Json& object) {
    auto spec = api::parseChaosSpec(object);
    if (!spec) {
        return std::unexpected(spec.error());
    }
    run::Run out;
    out.namespace_ = base::stringAt(object, "/metadata/namespace").value_or("");
    out.name = base::stringAt(object, "/metadata/name").value_or("");
    out.uid = base::stringAt(object, "/metadata/uid").value_or("");
    out.deleting = base::at(object, "/metadata/deletionTimestamp") != nullptr;
    out.deletedAt = schedule::timeIn(object, "/metadata/deletionTimestamp");
    out.finalizers = runtime::finalizersOf(object).names;
    out.hasRunningLabel = !topology::labelOf(object, api::kChaosLabel).empty();
    out.abort = annotation(object, kAbortAnnotation);
    out.paused = isPaused(object);
    out.withoutFault = base::boolAt(object, "/spec/withoutFault").value_or(false);
    out.scheduledAt = schedule::timeIn(object, "/spec/scheduledAt");
    out.maker = makerOf(object);
    out.restored = !topology::labelOf(object, kRestoreLabel).empty();
    out.spec = std::move(*spec);
    if (out.withoutFault) {
        // A control run has no fault, so drop the expectations that only a fault can meet.
        auto& scaling = out.spec.expectations.autoscaling;
        scaling.scaling = scaling.scaling == "Required" ? "Ignore" : scaling.scaling;
        scaling.reactWithinSeconds.reset();
        scaling.settleWithinSeconds.reset();
        out.spec.expectations.minRequestsPerSecond.reset();
        out.spec.expectations.backlogClearedSeconds.reset();
        out.spec.expectations.reportedWithinSeconds.reset();
        auto& failover = out.spec.expectations.failover;
        failover = failover == "Required" ? "Ignore" : failover;
        if (!verdict::asksAnything(out.spec)) {
            // No expectation is left, so require that the load alone causes no unusual errors.
            out.spec.expectations.webErrorPercent = out.spec.steadyState.webErrorPercent;
        }
    }
    out.status = api::statusIn<run::Status>(object);
    if (out.status.reason.empty() && out.status.aborted != out.abort) {
        out.status.reason = report::guessReasonOfEarlyEnd(out.status);
    }
    return out;
}

}  // namespace chaos
