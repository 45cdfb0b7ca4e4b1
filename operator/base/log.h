// Structured logs: one message that never varies plus fields that do. JSON lines in a cluster,
// coloured text on a terminal. Secrets are never logged.
//
//   base::startLogging({.format = base::LogFormat::Json, .level = base::LogLevel::Info});
//   base::LogScope scope{{"reconcileId", id}};  // in every line of this thread until it ends
//   base::logInfo("reconciled", {{"app", key}, {"writes", std::to_string(n)}});
//
// Thread safety: any function from any thread, after startLogging (before it, Info text to stderr).
// Blocking: writes to stderr.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace base {

// g++ takes a scoped enumerator for one that hides base::Json.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow"
enum class LogFormat { Text, Json };
#pragma GCC diagnostic pop
enum class LogLevel { Debug, Info, Warning, Error };

struct LogOptions {
    LogFormat format = LogFormat::Json;
    LogLevel level = LogLevel::Info;
};

struct LogField {
    std::string_view name;
    std::string value;
};
using LogFields = std::initializer_list<LogField>;

void startLogging(const LogOptions& options);
bool logs(LogLevel level);
void logDebug(std::string_view message, LogFields fields = {});
void logInfo(std::string_view message, LogFields fields = {});
void logWarning(std::string_view message, LogFields fields = {});
void logError(std::string_view message, LogFields fields = {});

// Fields that every line carries which this thread logs while the scope lives. Scopes nest. A
// thread that is started within one hands them on:
//
//   std::async([outer = base::LogScope::fields()] { base::LogScope scope(outer); ... });
class LogScope {
  public:
    using Fields = std::vector<std::pair<std::string, std::string>>;

    LogScope(std::initializer_list<Fields::value_type> fields);
    explicit LogScope(const Fields& fields);
    ~LogScope();
    LogScope(const LogScope&) = delete;
    LogScope& operator=(const LogScope&) = delete;

    // Those of this thread, the outermost first.
    static const Fields& fields();

  private:
    size_t outer_;  // so many fields are of the scopes around this one
};

}  // namespace base
