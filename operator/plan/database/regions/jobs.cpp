#include "plan/database/regions/jobs.h"

#include <algorithm>
#include <chrono>
#include <ranges>

#include "api/labels.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/region.h"
#include "plan/common/requeue.h"

namespace plan {
namespace {

// The time that Kubernetes gets to start the missed run of a new CronJob.
constexpr std::chrono::minutes kCatchUpTime{2};
constexpr size_t kMostStoppedJobs = 32;
constexpr size_t kLongestStoppedJobName = 63;

// Returns the CronJobs of the jobs tier by job name.
std::map<std::string, const base::Json*> cronJobsByRole(const Observed& observed) {
    std::map<std::string, const base::Json*> out;
    for (const auto* child : childrenOf(observed, kJobsTier)) {
        const auto* labels = base::at(*child, "/metadata/labels");
        if (base::viewAt(*child, "/kind") == "CronJob" && labels != nullptr) {
            out[labels->value(api::kRoleLabel, "")] = child;
        }
    }
    return out;
}

bool haveCaughtUp(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    const auto cronJobs = cronJobsByRole(observed);
    const auto stopped = jobsStoppedAt(app);
    return std::ranges::all_of(app.jobs, [&](const api::Job& job) {
        if (!stopped.contains(job.name)) {
            return true;
        }
        const auto found = cronJobs.find(job.name);
        if (found == cronJobs.end() || lastScheduleOf(*found->second) < stopped.at(job.name)) {
            return false;
        }
        const auto enough = cronJobCreation(*found->second) + kCatchUpTime;
        if (observed.now < enough) {
            sooner(out.requeueAfter, untilAfter(enough, observed.now));
        }
        return observed.now >= enough;
    });
}

}  // namespace

const base::Json* unsuspendedCronJob(const Observed& observed) {
    for (const auto& [job, cronJob] : cronJobsByRole(observed)) {
        if (base::boolAt(*cronJob, "/spec/suspend") != true) {
            return cronJob;
        }
    }
    return nullptr;
}

std::map<std::string, int64_t> jobStopTimes(const api::ScalableApp& app, const Observed& observed) {
    // Begin with the times of the previous handover, whose remaining runs may not have started yet.
    auto times = jobsStoppedAt(app);
    const auto tooLate =
        app.remembered.region.drainingSince.value_or(observed.now) - kJobStartingDeadline;
    for (const auto& [job, cronJob] : cronJobsByRole(observed)) {
        auto& time =
            times.try_emplace(job, std::max(cronJobCreation(*cronJob), tooLate)).first->second;
        time = std::max(time, lastScheduleOf(*cronJob));
    }
    std::map<std::string, int64_t> out;
    for (const auto& [job, time] : times) {
        out[job] = std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    }
    return out;
}

void followStoppedJobs(const api::ScalableApp& app, const Observed& observed,
                       const std::map<std::string, int64_t>& told, TierState& out) {
    constexpr const char* kField = "jobsStoppedAt";
    // The times are taken over only once in a term. Otherwise a CronJob that is created again later
    // would repeat a run.
    if (base::intAt(out.summary, "/term") != app.remembered.region.term) {
        out.summary.erase(kField);
        for (const auto& [job, seconds] : told | std::views::take(kMostStoppedJobs)) {
            out.summary[kField][job.substr(0, kLongestStoppedJobName)] =
                base::formatTime(base::WallTime(
                    std::chrono::seconds(std::clamp<int64_t>(seconds, 0, INT32_MAX * int64_t{2}))));
        }
    } else if (writesHere(app) && !isDraining(app) && haveCaughtUp(app, observed, out)) {
        out.summary.erase(kField);
    }
}

}  // namespace plan
