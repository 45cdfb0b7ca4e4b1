// Structured logging: each entry has a constant message and variable fields. The output is JSON
// lines in a cluster and coloured text on a terminal. Never log secrets.
//
//   base::startLogging({.format = base::LogFormat::Json, .level = base::LogLevel::Info});
//   base::LogScope scope{{"reconcileId", id}};  // added to this thread's lines while in scope
//   base::logInfo("reconciled", {{"app", key}, {"writes", std::to_string(n)}});
//
// Logging writes to stderr, and is thread-safe after startLogging. Until then it uses text at level
// Info.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace base {

// The warning is off here, because g++ wrongly reports that LogFormat::Json shadows base::Json.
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

// Adds fields to every line that this thread logs while the scope exists. Scopes nest. To pass the
// fields to a new thread, copy them:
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

    // Returns the fields of this thread's scopes, outermost first.
    static const Fields& fields();

  private:
    size_t outer_;  // the number of fields that belong to enclosing scopes
};

}  // namespace base
