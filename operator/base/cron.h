// A cron line of five fields, as the CronJobs of Kubernetes read it, and the times it means.
//
//   auto cron = base::Cron::parse("0 11 * * MON-FRI");     // error: which field, and why
//   auto next = cron->next(now, zone);
//
// Fields: minute 0-59, hour 0-23, day of month 1-31, month 1-12 or JAN-DEC, day of week 0-6 or
// SUN-SAT (0 is Sunday). Each: `*` or `?`, numbers, ranges a-b, steps */n, a-b/n and a/n (from a to
// the field's end), lists with commas. Or one of @yearly @annually @monthly @weekly @daily
// @midnight @hourly. When both days are restricted, either is enough.
//
// It means every minute whose local time fits. Where the hours are restricted, a change of the
// clocks neither takes a time away nor doubles it: what falls into an hour that is left out is once
// due when the clocks have gone on, and of an hour that comes twice only the first counts.
// Thread safety: values, pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "base/result.h"
#include "base/time_zone.h"

namespace base {

class Cron {
  public:
    static Result<Cron> parse(const std::string& line);

    // The first such minute after `after`; empty: none within nine years, so never.
    std::optional<WallTime> next(WallTime after, const TimeZone& zone) const;
    // The last one that is not after `at` but after `since`; empty: there is none.
    std::optional<WallTime> latest(WallTime since, WallTime at, const TimeZone& zone) const;
    // Whether the minute that begins then is one of them.
    bool fits(WallTime minute, const TimeZone& zone) const;

  private:
    // Whether a clock on the wall that is `offset` ahead of UTC shows one of them.
    bool shows(WallTime time, std::chrono::seconds offset) const;
    bool dayFits(unsigned month, unsigned day, unsigned weekday) const;

    // A bit for each value.
    uint64_t minutes_ = 0;
    uint64_t hours_ = 0;
    uint64_t days_ = 0;
    uint64_t months_ = 0;
    uint64_t weekdays_ = 0;
    bool anyDay_ = false;
    bool anyWeekday_ = false;
};

}  // namespace base
