// Reads the answers of the programs that take backups: of the database, and of the bucket's files.
//
//   auto cause = plan::backups::reportedProblem(report);
//
// Thread safety: pure functions.
#pragma once

#include <chrono>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <string>

#include "base/json.h"
#include "plan/backup/repository.h"

namespace plan::backups {

inline constexpr size_t kLongestMessage = 400;
inline constexpr size_t kLongestValue = 64;

std::string messageAt(const base::Json& object, const char* pointer);

std::optional<base::WallTime> timeAt(const base::Json& object, const char* pointer);

// A pod's answer enters the status only within the bounds of the schema.
base::Json bounded(const base::Json& from, std::initializer_list<const char*> texts,
                   std::initializer_list<const char*> counts);

std::optional<Cause> reportedProblem(const base::Json& report);

struct Schedule {
    std::string what;  // for the message: "backup"
    std::string cronJob;
    std::optional<base::WallTime> missedSince;  // of the last status
};

// By `last` and `running` of the summary, to which it adds `missedSince`.
std::optional<Cause> overdue(const Cluster& db, const Observed& observed, const Schedule& schedule,
                             base::Json& summary,
                             std::optional<std::chrono::milliseconds>& requeueAfter);

}  // namespace plan::backups
