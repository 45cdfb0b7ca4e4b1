// Finds the SQL statements that took the most database time or waited for locks. Literal values are
// removed from their text (sql_text.h). StatementReader measures in the background until finish().
#pragma once

#include <chrono>
#include <cstdint>
#include <future>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.h"
#include "cli/common/kubectl.h"

namespace cli::load {

struct SlowStatement {
    std::string text;
    int64_t calls = 0;
    double milliseconds = 0;  // the total time of all calls
};

struct LockWait {
    std::string text;
    std::string holder;  // the current or last statement of the session that holds the lock
    bool holderIsIdle = false;
    int64_t sessions = 0;  // the most sessions that waited at once
    double seconds = 0;    // the longest wait
};

struct Statements {
    std::vector<SlowStatement> slowest = {};
    std::vector<LockWait> lockWaits = {};
    std::string problem = {};  // why measurements are missing, and the remedy
    // How often each feature that needs a session, such as "LISTEN", was used since the statistics
    // were reset.
    std::map<std::string, int64_t> sessionFeatures = {};
};

// Describes what transaction pooling would break. Empty if no use of session features is recorded.
std::string poolingObstacle(const Statements& statements);

inline constexpr const char* kPoolingRemedy =
    "keep the pooler's default, `database.pooler.mode: Session`, or give those clients "
    "DATABASE_DIRECT_URL, or set such state up in each transaction; calls by the migration do not "
    "matter, because it connects directly";

// Returns the command that measures statements for `time` in a database pod's `postgres` container.
Words statementsCommand(std::chrono::seconds time);

// Combines each pod's output of statementsCommand(). `kubectl` is the command to show in advice.
Statements statementsOf(const std::map<std::string, base::Result<std::string>>& outputs,
                        const std::string& kubectl);

class StatementReader {
  public:
    StatementReader(const base::Result<Kubectl>& kubectl, const std::vector<base::Json>& pods,
                    std::chrono::seconds time);
    Statements finish();

  private:
    std::string commandLine_;
    std::map<std::string, std::future<base::Result<std::string>>> outputs_;
};

}  // namespace cli::load
