// The probe's results for each second, and their format: JSON lines on standard output, which the
// controller reads from the pod's log.
//
//   {"probe":1,"startedAt":"2026-01-31T12:00:00.000000Z","target":"http://shop.ns.svc/",
//    "requestsPerSecond":100,"timeoutMilliseconds":2000}
//   {"second":0,"at":"...","sent":100,"ok":98,"errors":{"Connect":2},"firstErrorMs":120,
//    "lastErrorMs":140,"gapMs":30,"gapEndMs":150,"latency":[[120,90],[121,8]]}
//   {"end":"Duration"}
//
// A ledger (ledger/ledger.h) reports its writes in the same way, and adds each read-back's result:
//   {"readBack":"2026-01-31T12:00:05.000000Z","acknowledged":250,"lost":0}
//
// Lines about an address other than the target carry its name, as in "view":"loadBalancer". The
// first line lists the views in order: {"views":["loadBalancer","web"]}
//
// With journeys, each second has the total and failed counts of the journeys and steps that ended:
// "tallies":{"order":[5,1],"order/pay":[5,1]}. A Dependency fault's pod reports the disturbed
// connections: {"relayed":12}. Each attempt of a closing check has a line too:
// {"closing":{"counted":[571],"steady":true}}
//
// "lateMs" is how late the probe began a request. Above half a second the probe itself stalled, and
// nothing is known about the service in that second.
//
// Times count from the probe's start on a monotonic clock, which `startedAt` anchors to the wall
// clock. `at` is the wall time when the line was written, from which a reader can detect clock
// skew. A request belongs to the second in which it was due, and its latency counts from that time
// too, so a stalled server cannot look faster than it is.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/status/fields.h"
#include "base/clock.h"
#include "base/result.h"
#include "chaos/probe/histogram.h"

namespace chaos::probe {

// The outcome of a request. Only 2xx and 3xx are Ok, because a 404 does not serve a visitor.
//   Refused: a server that does not use HTTP returned an error.
//   Unexpected: the status or the body is not what the experiment expects (exchange.h).
//   Fallback: the load balancer sent its static response.
enum class Outcome {
    Ok,
    Resolve,
    Connect,
    Timeout,
    Broken,
    Status4xx,
    Status5xx,
    Refused,
    Unexpected,
    Fallback
};
inline constexpr size_t kOutcomes = 10;
const char* name(Outcome outcome);

// A successful response counts as slow if it takes longer than this.
inline constexpr std::chrono::milliseconds kSlow{1000};

// If the probe begins a request later than this, its results for that second count as unobserved.
inline constexpr std::chrono::milliseconds kBlind{500};

inline constexpr size_t kMaxViews = 32;  // further views count as malformed lines
inline constexpr size_t kMaxShardAccounts = 256;

struct Header {
    base::WallTime startedAt;
    std::string target;
    int requestsPerSecond = 0;
    std::chrono::milliseconds timeout{0};

    bool operator==(const Header&) const = default;
};

struct Tally {
    int64_t count = 0;
    int64_t failed = 0;
    bool operator==(const Tally&) const = default;
};

struct Second {
    int64_t second = 0;
    base::WallTime writtenAt;
    int64_t sent = 0;
    std::array<int64_t, kOutcomes> outcomes{};  // counts indexed by Outcome; they sum to `sent`
    std::map<int64_t, int64_t> statusCodes;     // the counts of failed responses, by status code
    std::optional<int64_t> firstErrorMs;        // when the first failed request was due
    std::optional<int64_t> lastErrorMs;
    std::optional<int64_t> gapEndMs;  // the success that ended `gapMs`; empty if none has yet
    int64_t slow = 0;                 // successes that took longer than kSlow
    std::optional<int64_t> firstSlowMs;
    std::optional<int64_t> lastSlowMs;
    int64_t gapMs = 0;        // the longest time between two successes that overlaps this second
    int64_t reconnected = 0;  // stale keep-alive connections replaced before a response began
    int64_t lateMs = 0;       // the longest delay between a request's due time and its start
    Histogram latency;        // the latency of successes, counted from their due times
    std::map<std::string, Tally> tallies = {};  // by JOURNEY and JOURNEY/STEP

    int64_t ok() const { return outcomes[static_cast<size_t>(Outcome::Ok)]; }
    int64_t failed() const { return sent - ok(); }
    bool blind() const { return lateMs > kBlind.count(); }
    bool operator==(const Second&) const = default;
};

// The results of the writes to one shard, over the whole run.
struct ShardAccount {
    std::string name;
    int64_t acknowledged = 0;
    int64_t lost = 0;
    int64_t failed = 0;
    int64_t longestGapMilliseconds = 0;
    bool operator==(const ShardAccount&) const = default;
    void declare(api::StatusFields& f);
};

// The result of a ledger reading its records back. The counts are meaningless if `problem` is set.
struct ReadBack {
    base::WallTime at;  // when the read began; it covers all writes acknowledged by then
    int64_t acknowledged = 0;
    int64_t lost = 0;                       // acknowledged records that are missing
    int64_t doubled = 0;                    // duplicate deliveries from a queue
    std::string problem;                    // why the records could not be read
    std::vector<ShardAccount> shards = {};  // per-shard results, which the totals include
    bool operator==(const ReadBack&) const = default;
};

// How far a queue burst has got (ledger/burst.h). Times count from its first message.
struct BurstProgress {
    int64_t published = 0;  // the messages that the broker confirmed
    int64_t publishMilliseconds = 0;
    int64_t backlogBefore = 0;
    int64_t backlogPeak = 0;
    int64_t backlogLast = 0;
    int64_t waitingMilliseconds = 0;  // the last time that the backlog was known to be there
    std::optional<int64_t> clearedMilliseconds = {};
    int64_t consumersBefore = 0;
    int64_t consumersPeak = 0;
    std::optional<int64_t> moreConsumersMilliseconds = {};
    std::optional<int64_t> deadLettered = {};  // empty if dead letters could not be counted
    std::string problem = {};
    bool operator==(const BurstProgress&) const = default;
    void declare(api::StatusFields& f);
};

// The last attempt of the closing check (closing.h).
struct ClosingAttempt {
    std::string failedStep = {};  // empty if every step succeeded
    // For each step with a count, how much the count has risen since the probe started.
    std::vector<int64_t> counted = {};
    bool steady = false;  // the counts have stopped changing
    bool operator==(const ClosingAttempt&) const = default;
};

struct View;

// One probe's whole output as far as it could be read.
struct Series {
    std::optional<Header> header;
    std::vector<Second> seconds;              // in ascending order, without duplicates
    std::string end;                          // why the probe ended; empty while it runs
    std::optional<ReadBack> readBack;         // the latest read-back
    int malformed = 0;                        // the number of lines that could not be parsed
    std::vector<View> views;                  // in the order in which they were named
    std::optional<BurstProgress> burst = {};  // the latest progress of a queue burst
    std::optional<int64_t> relayed = {};      // the latest count of disturbed connections
    std::optional<ClosingAttempt> closing = {};

    // Returns the wall time at which a second began, by the probe's clock. Requires `header`.
    base::WallTime startOf(const Second& second) const;
};

// The results for an additional address or a ledger's store. Its series has no views and no end.
struct View {
    std::string name;
    Series series;
};

std::string writeViews(const std::vector<std::string>& names);
// In these functions, an empty `view` means the probe's main target.
std::string writeHeader(const Header& header, const std::string& view = "");
std::string writeSecond(const Second& second, const std::string& view = "");
std::string writeReadBack(const ReadBack& found, const std::string& view = "");
std::string writeBurst(const BurstProgress& progress);
std::string writeRelayed(int64_t connections);
std::string writeClosing(const ClosingAttempt& attempt);
std::string writeEnd(const std::string& reason);

// Parses a probe's log. It never fails, because a log may be cut anywhere. A last line without a
// newline is still being written, and does not count as malformed.
Series parseSeries(std::string_view text);

}  // namespace chaos::probe
