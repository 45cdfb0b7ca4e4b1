// A fixture with a controller on a fake clock. settle() enqueues a marker key and waits for it, so
// the test's reconcile function must call isMark() for every key.
#pragma once

#include <gtest/gtest.h>

#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>

#include "runtime/controller.h"
#include "runtime/metrics.h"
#include "support/fake_clock.h"

namespace controller_test {

using namespace std::chrono_literals;
using kube::ObjectKey;
using runtime::Outcome;

// A counter whose value a test can wait for.
class Counter {
  public:
    void add() {
        std::lock_guard lock(mutex_);
        ++count_;
        changed_.notify_all();
    }
    void wait(int count) {
        std::unique_lock lock(mutex_);
        ASSERT_TRUE(changed_.wait_for(lock, 20s, [&] { return count_ >= count; }))
            << "only " << count_ << " of " << count;
    }
    int count() {
        std::lock_guard lock(mutex_);
        return count_;
    }

  private:
    std::mutex mutex_;
    std::condition_variable changed_;
    int count_ = 0;
};

class ControllerTest : public testing::Test {
  protected:
    runtime::Controller& make(runtime::ReconcileFunction function,
                              runtime::ControllerOptions options = {.workers = 1}) {
        controller = std::make_unique<runtime::Controller>("test", std::move(options), metrics,
                                                           clock, std::move(function));
        controller->start();
        return *controller;
    }
    void advance(std::chrono::milliseconds by) {
        clock.advance(by);
        controller->wake();
    }
    // Blocks until all keys enqueued earlier have been taken. This holds only with one worker.
    void settle() {
        int seen = marks.count();
        controller->enqueue({"mark", "mark"}, -1000);
        marks.wait(seen + 1);
    }
    // Stops the controller and returns its metrics, which count a reconcile only after it returns.
    std::string stoppedText() {
        controller->stop();
        return metrics.text();
    }
    bool isMark(const ObjectKey& which) {
        if (which.namespace_ != "mark") {
            return false;
        }
        marks.add();
        return true;
    }

    test::FakeClock clock;
    runtime::Metrics metrics;
    Counter calls;
    Counter marks;
    std::unique_ptr<runtime::Controller> controller;
    const ObjectKey key{"ns", "a"};
};

}  // namespace controller_test
