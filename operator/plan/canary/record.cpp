#include "plan/canary/record.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace plan {
namespace {

using base::Json;
using namespace canary_step;

constexpr std::array kRecordTexts{std::pair{"step", &CanaryRecord::step},
                                  std::pair{"release", &CanaryRecord::release},
                                  std::pair{"image", &CanaryRecord::image},
                                  std::pair{"reason", &CanaryRecord::reason},
                                  std::pair{"message", &CanaryRecord::message},
                                  std::pair{"doubt", &CanaryRecord::doubt},
                                  std::pair{"stableRelease", &CanaryRecord::stableRelease},
                                  std::pair{"previousRelease", &CanaryRecord::previousRelease}};
constexpr std::array kRecordNumbers{std::pair{"replicas", &CanaryRecord::replicas},
                                    std::pair{"interruptions", &CanaryRecord::interruptions},
                                    std::pair{"percent", &CanaryRecord::percent}};
constexpr std::array kRecordTimes{std::pair{"since", &CanaryRecord::since},
                                  std::pair{"startedAt", &CanaryRecord::startedAt},
                                  std::pair{"endsAt", &CanaryRecord::endsAt},
                                  std::pair{"shareUntil", &CanaryRecord::shareUntil},
                                  std::pair{"redrawnAt", &CanaryRecord::redrawnAt},
                                  std::pair{"unansweredSince", &CanaryRecord::unansweredSince}};

Json countsJson(const VisitorCounts& counts) {
    Json out{{"visitors", counts.visitors}, {"failed", counts.failed}, {"slow", counts.slow}};
    if (counts.rejected > 0) {
        out["rejected"] = counts.rejected;
    }
    return out;
}

}  // namespace

bool CanaryRecord::isWithdrawn() const {
    return step == kWithdrawing || step == kWithdrawn;
}

bool CanaryRecord::hasShare() const {
    return (step == kTesting || step == kPromoting) && shareUntil != base::WallTime();
}

int64_t CanaryRecord::test() const {
    return std::chrono::system_clock::to_time_t(startedAt);
}

int64_t CanaryRecord::draw() const {
    return std::chrono::system_clock::to_time_t(drawnAt());
}

base::WallTime CanaryRecord::drawnAt() const {
    return std::max(startedAt, redrawnAt);
}

bool CanaryRecord::isInDoubt() const {
    return !doubt.empty() || unansweredSince != base::WallTime();
}

bool CanaryRecord::isParked() const {
    return isWithdrawn() || step == kSuspended || step == kAwaitingRegion;
}

CanaryRecord canaryRecordIn(const Json& summary) {
    CanaryRecord out;
    const auto pointer = [](const char* name) { return std::string("/") + name; };
    for (const auto& [name, member] : kRecordTexts) {
        out.*member = base::textAt(summary, pointer(name), out.*member);
    }
    for (const auto& [name, member] : kRecordNumbers) {
        out.*member = base::intAt(summary, pointer(name)).value_or(0);
    }
    for (const auto& [name, member] : kRecordTimes) {
        base::parseTime(base::viewAt(summary, pointer(name)), out.*member);
    }
    out.ofNew = visitorCountsAt(summary, "/new");
    out.ofOld = visitorCountsAt(summary, "/old");
    return out;
}

Json toJson(const CanaryRecord& record) {
    auto out = Json::object();
    for (const auto& [name, member] : kRecordTexts) {
        if (!(record.*member).empty()) {
            out[name] = record.*member;
        }
    }
    for (const auto& [name, member] : kRecordNumbers) {
        if (record.*member != 0) {
            out[name] = record.*member;
        }
    }
    for (const auto& [name, member] : kRecordTimes) {
        if (record.*member != base::WallTime()) {
            out[name] = base::formatTime(record.*member);
        }
    }
    if (record.percent > 0) {
        out["new"] = countsJson(record.ofNew);
        out["old"] = countsJson(record.ofOld);
    }
    return out;
}

std::string countsText(const CanaryRecord& record) {
    const auto number = [](int64_t value) { return std::to_string(value); };
    std::string out = number(record.ofNew.failed) + " of " + number(record.ofNew.visitors) +
                      " visitors of the new release failed, and " + number(record.ofOld.failed) +
                      " of " + number(record.ofOld.visitors) + " of the old one";
    if (record.ofNew.slow + record.ofOld.slow > 0) {
        out += "; " + number(record.ofNew.slow) + " and " + number(record.ofOld.slow) +
               " got a slow response";
    }
    if (record.ofNew.rejected + record.ofOld.rejected > 0) {
        out += "; " + number(record.ofNew.rejected) + " and " + number(record.ofOld.rejected) +
               " got a 4xx response";
    }
    if (record.redrawnAt != base::WallTime()) {
        out += "; visitors were assigned again, and count each time";
    }
    return out;
}

bool canaryRequestApplies(const std::string& verb, const std::string& step) {
    const bool undecided = step == kStarting || step == kTesting || step == kSuspended;
    return (verb == "promote" &&
            (undecided || step == kWithdrawing || step == kWithdrawn || step == kAwaitingRegion)) ||
           (verb == "abort" && undecided) || (verb == "retry" && step == kWithdrawn);
}

}  // namespace plan
