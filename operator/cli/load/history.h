// The recent readings of one pod, and the rates and means that follow from them.
//
//   load::History history(10s);
//   history.add(now, values);
//   double rate = history.summary(now).perSecond[load::kRequests];
//
// Thread safety: none.
#pragma once

#include <chrono>
#include <deque>

#include "cli/load/sources.h"

namespace cli::load {

struct Summary {
    Values last = {};
    Values mean = {};
    Values perSecond = {};  // the change of every value; needs two readings
};

class History {
  public:
    using Time = std::chrono::steady_clock::time_point;

    explicit History(std::chrono::seconds window) : window_(window) {}

    void add(Time at, Values values);
    // Empty if the readings have stopped: old figures would make a lost pod look busy.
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
