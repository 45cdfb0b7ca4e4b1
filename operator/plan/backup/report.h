// Reads the reports of the programs that back up the database and the bucket's files.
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

// Copies the named fields of a pod's report, limited to the bounds of the status schema.
base::Json bounded(const base::Json& from, std::initializer_list<const char*> texts,
                   std::initializer_list<const char*> counts);

std::optional<Cause> reportedProblem(const base::Json& report);

struct Schedule {
    std::string what;  // The name of the work in messages, such as "backup".
    std::string cronJob;
    std::optional<base::WallTime> missedSince;  // the first missed run, from the previous status
};

// Returns a cause if the next backup is overdue, judged by `last` and `running` in `summary`. Adds
// `missedSince` to `summary` if a scheduled run was missed.
std::optional<Cause> overdue(const Cluster& db, const Observed& observed, const Schedule& schedule,
                             base::Json& summary,
                             std::optional<std::chrono::milliseconds>& requeueAfter);

}  // namespace plan::backups
