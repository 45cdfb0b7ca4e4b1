// The ledger detects lost writes. It writes unique records at a steady rate, remembers which were
// acknowledged, and reads everything back. An acknowledged record that is missing is lost.
//
// It behaves like an application with a small connection pool. A write waits for a free connection,
// and fails unless it is acknowledged within the timeout, counted from when it was due. A
// connection stays open until the server closes it or does not answer a write. During an outage the
// connections retry in turn, so the ledger sees the end of the outage within a quarter of a second.
//
// Results go to the `write` callback, from one thread at a time, in the format of probe/samples.h
// and labelled with `view`. A separate connection reads everything back every two seconds, or less
// often if that is slow. To see what was lost by a given moment, use the first read-back that began
// after that moment. Any thread can call stop().
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "chaos/ledger/store.h"

namespace chaos::ledger {

struct LedgerOptions {
    int writesPerSecond = 50;
    int lines = 8;
    std::chrono::milliseconds timeout{2000};
    std::chrono::milliseconds duration{60000};
    std::chrono::milliseconds readEvery{2000};
    std::chrono::milliseconds startWithin{30000};  // the time allowed for Store::prepare()
};

class Ledger {
  public:
    // `store` and `clock` must outlive the ledger.
    Ledger(LedgerOptions options, Store& store, std::string view,
           std::function<void(const std::string&)> write, const base::Clock& clock);
    ~Ledger();
    Ledger(const Ledger&) = delete;
    Ledger& operator=(const Ledger&) = delete;

    // Writes until the duration is over or stop() is called, and then removes the records. Returns
    // an error if the ledger could not start.
    base::Status run();
    void stop();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace chaos::ledger
