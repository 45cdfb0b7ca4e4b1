// How to read a server's own counters, and what they are called here.
//
//   if (auto source = load::sourceOf(pod)) { Values values = source->parse(text); }
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json_fwd.h"

namespace cli::load {

// A name that ends in "_total" is a counter, which only a restart lowers.
using Values = std::map<std::string, double>;

inline constexpr int kSecondsBetweenReadings = 2;
// Ends each reading in the output of a command.
inline constexpr std::string_view kEndOfReading = "end of reading\n";

// Every server but RabbitMQ.
inline constexpr const char* kConnections = "connections";
inline constexpr const char* kMaxConnections = "max_connections";
// Edges and load balancers.
inline constexpr const char* kRequests = "requests_total";
inline constexpr const char* kErrors = "errors_total";
inline constexpr const char* kBytesSent = "bytes_total";
inline constexpr const char* kNearlyFull = "nearly_full";  // 1 at 80 % of any of their limits
// Load balancers, about the web pods behind them.
inline constexpr const char* kWebRequests = "web_requests_total";
inline constexpr const char* kWebErrors = "web_errors_total";
inline constexpr const char* kWebSeconds = "web_seconds";
inline constexpr const char* kWebInFlight = "web_in_flight";
// Requests that visitors gave up while the web pods were overloaded. They are not among the errors.
inline constexpr const char* kAbandoned = "abandoned_total";
// Edges and Redis.
inline constexpr const char* kHits = "hits_total";
inline constexpr const char* kMisses = "misses_total";
inline constexpr const char* kEvictions = "evictions_total";
inline constexpr const char* kMemoryUsed = "memory_used";
inline constexpr const char* kMemoryAllowed = "memory_allowed";
// PostgreSQL and PgBouncer.
inline constexpr const char* kTransactions = "transactions_total";
inline constexpr const char* kWrites = "writes_total";
inline constexpr const char* kWaiting = "waiting";
inline constexpr const char* kLagSeconds = "lag_seconds";
inline constexpr const char* kDiskUsed = "disk_used";
inline constexpr const char* kDiskFree = "disk_free";
// RabbitMQ. Only the broker that leads a queue reports it.
std::string backlogName(const std::string& queue);

struct Source {
    // Either an HTTP endpoint of the pod,
    int64_t port = 0;
    std::string path = {};
    // or a command that prints readings for a minute. Nothing ends a command when its client
    // disappears, so it has to end by itself.
    std::string container = {};
    std::vector<std::string> command = {};
    // Empty if the text is not a reading.
    Values (*parse)(std::string_view text) = nullptr;
    bool reportsUsage = false;  // at plan::kProxyUsagePath of the same port
};

// Of that report. Empty if the text is not one.
Values parseProxyUsage(const std::string& text);

// Empty for pods without counters, such as web pods.
std::optional<Source> sourceOf(const base::Json& pod);

}  // namespace cli::load
