#include "reconcile/status.h"

#include <algorithm>
#include <format>

#include "base/json.h"
#include "base/text.h"
#include "plan/restored.h"
#include "reconcile/observe.h"
#include "reconcile/other_key.h"
#include "reconcile/resources.h"

namespace reconcile {
namespace {

// The limit keeps a message readable. The schema's own bound is far higher.
constexpr size_t kLongestProblem = 1000;

constexpr const char* kReasons[] = {
    kObjectConflict,          kForbidden,         kApplyFailed, kInvalidSpec,
    plan::kRestoredElsewhere, kOperatorKeyChanged};

// Whether the value is null or empty. Server-side apply leaves such values behind when it removes the
// last field of an object, so they are no difference.
bool isNothing(const base::Json& value) {
    if (value.is_object()) {
        return std::all_of(value.begin(), value.end(), isNothing);
    }
    return value.is_null() || (value.is_array() && value.empty());
}

bool sameEssence(const base::Json& a, const base::Json& b) {
    if (a.is_object() && b.is_object()) {
        auto within = [](const base::Json& some, const base::Json& other, bool compare) {
            const auto& members = some.get_ref<const base::Json::object_t&>();
            return std::all_of(members.begin(), members.end(), [&](const auto& member) {
                if (isNothing(member.second)) {
                    return true;
                }
                auto there = other.find(member.first);
                return there != other.end() &&
                       (compare ? sameEssence(member.second, *there) : !isNothing(*there));
            });
        };
        return within(a, b, true) && within(b, a, false);
    }
    if (a.is_array() && b.is_array()) {
        return std::equal(a.begin(), a.end(), b.begin(), b.end(), sameEssence);
    }
    return a == b;
}

}  // namespace

Problem combined(const std::vector<Problem>& problems) {
    Problem out = problems.front();
    out.stalled = std::ranges::any_of(problems, &Problem::stalled);
    out.message = base::cutUtf8(out.message, kLongestProblem);
    if (problems.size() > 1) {
        out.message += std::format(" (and {} more)", problems.size() - 1);
    }
    return out;
}

void addProblem(api::AppStatus& status, const Problem& problem, const api::Conditions& previous,
                base::WallTime now) {
    const auto set = [&](const char* type, const char* value) {
        api::setCondition(status.conditions,
                          {.type = type,
                           .status = value,
                           .reason = problem.reason,
                           .message = problem.message,
                           .observedGeneration = status.observedGeneration.value_or(0),
                           .lastTransitionTime = ""},
                          now);
    };
    set("Ready", api::kFalse);
    set(problem.stalled ? "Stalled" : "Reconciling", api::kTrue);
    api::removeCondition(status.conditions, problem.stalled ? "Reconciling" : "Stalled");
    // The plan may have given a condition another value, which was never written.
    for (auto& condition : status.conditions) {
        const auto* old = api::findCondition(previous, condition.type);
        if (old != nullptr && old->status == condition.status) {
            condition.lastTransitionTime = old->lastTransitionTime;
        }
    }
    status.rootCause.edit() = {
        .tier = problem.tier, .reason = problem.reason, .message = problem.message};
}

base::Json storedStatusWith(const base::Json& app, const Problem& problem, base::WallTime now) {
    const auto previous = api::statusIn<api::StatusConditions>(app).conditions;
    api::AppStatus changes;
    changes.observedGeneration = base::intAt(app, "/metadata/generation").value_or(0);
    changes.conditions = previous;
    addProblem(changes, problem, previous, now);
    auto out = app.value("status", base::Json::object());
    out.update(api::toJson(changes));
    return out;
}

void forgetProblems(api::Conditions& conditions) {
    std::erase_if(conditions, [](const api::Condition& condition) {
        return std::ranges::contains(kReasons, condition.reason) &&
               (condition.type == "Stalled" || condition.type == "Reconciling");
    });
}

bool sameStatus(const base::Json& app, const base::Json& status) {
    const auto* before = base::at(app, "/status");
    return before != nullptr && sameEssence(*before, status);
}

bool changesReadyCondition(const api::Conditions& previous, const Problem& problem) {
    const auto* ready = api::findCondition(previous, "Ready");
    return ready == nullptr || ready->status != api::kFalse || ready->reason != problem.reason ||
           ready->message != problem.message;
}

kube::ApiResult<kube::ObjectPtr> writeStatus(kube::Client& client, const kube::Meta& app,
                                             const base::Json& status,
                                             const runtime::ReconcileContext& context) {
    const auto& type = scalableApps();
    base::Json object = {
        {"apiVersion", type.apiVersion()},
        {"kind", type.kind},
        {"metadata", {{"name", app.key.name}, {"namespace", app.key.namespace_}, {"uid", app.uid}}},
        {"status", status}};
    auto written = client.applyStatus(type, object, context.stop);
    if (written) {
        context.wrote(Observer::scope(type, app.key.namespace_),
                      (*written)->meta().resourceVersion);
    }
    return written;
}

}  // namespace reconcile
