// The recent readings of one pod's counters, and the rates and means that follow from them.
#pragma once

#include <chrono>
#include <deque>

#include "cli/load/sources.h"

namespace cli::load {

struct Summary {
    Values last = {};
    Values mean = {};
    Values perSecond = {};  // each value's rate of change; empty until there are two readings
};

class History {
  public:
    using Time = std::chrono::steady_clock::time_point;

    explicit History(std::chrono::seconds window) : window_(window) {}

    void add(Time at, Values values);
    // Returns an empty summary if the readings have stopped, so that a lost pod does not look busy.
    Summary summary(Time now) const;

  private:
    struct Reading {
        Time at;
        Values values;
    };

    std::chrono::seconds window_;
    std::deque<Reading> readings_;
};

}  // namespace cli::load
