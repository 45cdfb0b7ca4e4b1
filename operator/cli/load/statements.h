// The statements that took most of the database's time, and those that waited for locks.
//
//   load::StatementReader reader(kubectl, status.pods, 30s);    // measures in the background
//   load::Statements found = reader.finish();
//
// No text here has constants (sql_text.h). Thread safety: none. Blocking: finish().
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
    double milliseconds = 0;  // of all calls
};

struct LockWait {
    std::string text;
    std::string holder;  // the running or last statement of the session that it waits for
    bool holderIsIdle = false;
    int64_t sessions = 0;  // the most at once
    double seconds = 0;    // the longest
};

struct Statements {
    std::vector<SlowStatement> slowest = {};
    std::vector<LockWait> lockWaits = {};
    std::string problem = {};  // why something is missing, and the remedy
    // Calls since the statistics were reset, by the feature that needs a session: "LISTEN".
    std::map<std::string, int64_t> sessionFeatures = {};
};

// What transaction pooling would break; empty: nothing is on record.
std::string poolingObstacle(const Statements& statements);

inline constexpr const char* kPoolingRemedy =
    "keep the pooler's default, `database.pooler.mode: Session`, or give those clients "
    "DATABASE_DIRECT_URL, or set such state up in each transaction; calls by the migration do not "
    "matter, because it connects directly";

// To run in a member's container `postgres`. It ends by itself after `time`.
Words statementsCommand(std::chrono::seconds time);

// Of that command's output, by pod. `kubectl` is the command line for the remedy.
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
