// The queue of keys to reconcile. A key is queued at most once and has at most one worker at a
// time.
//
//   queue.add({"shop-ns", "shop"});
//   if (auto lease = queue.get()) {      // blocks, and returns nullopt after shutdown
//       work(lease->key());
//   }                                    // destroying the lease marks the key as done
//
// As in controller-runtime's priority queue, keys are ordered by priority and then by arrival.
// Adding a queued key again keeps the higher priority and the earlier time. A key added while in
// progress runs once more afterwards. A delayed key joins the order when it is due. Unlike in
// controller-runtime, namespaces take turns (fair_line.h). Thread-safe. Only get() blocks.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "base/clock.h"
#include "kube/resource.h"
#include "runtime/fair_line.h"

namespace runtime {

class WorkQueue {
  public:
    // The exclusive right to work on one key, until this object is destroyed.
    class Lease {
      public:
        Lease(Lease&& other) noexcept;
        Lease& operator=(Lease&&) = delete;
        Lease(const Lease&) = delete;
        ~Lease();

        const kube::ObjectKey& key() const { return key_; }
        int priority() const { return priority_; }
        // Returns how long the key was ready before a worker took it.
        std::chrono::duration<double> waited() const { return waited_; }

      private:
        friend class WorkQueue;
        Lease(WorkQueue& queue, kube::ObjectKey key, int priority,
              std::chrono::duration<double> waited);
        WorkQueue* queue_;
        kube::ObjectKey key_;
        int priority_;
        std::chrono::duration<double> waited_;
    };

    // An eighth of `workers` is reserved for namespaces with no running reconcile, so that one
    // namespace's hanging reconciles cannot take all workers. After a reconcile that took 10 s or
    // more, its namespace counts as slow for ten minutes. A slow namespace gets no reserved worker,
    // and gets a second worker only while more than half of all workers are free.
    explicit WorkQueue(const base::Clock& clock, size_t workers = 0)
        : clock_(clock), workers_(workers) {}
    WorkQueue(const WorkQueue&) = delete;
    WorkQueue& operator=(const WorkQueue&) = delete;

    // Adds a key. Returns true if it was not already in the queue.
    bool add(const kube::ObjectKey& key, int priority = 0);
    bool addAfter(const kube::ObjectKey& key, std::chrono::milliseconds pause, int priority = 0);

    // Makes a delayed key due now. A key that is ready, in progress or unknown is not affected.
    void hasten(const kube::ObjectKey& key);

    std::optional<Lease> get();
    std::optional<Lease> tryGet();
    // Makes every get() return, and ignores later adds.
    void shutdown();
    // Makes waiting threads reread the clock. Tests call this after they advance a fake clock.
    void wake();

    // Returns whether a key is ready for a worker now. Unlike tryGet(), this ignores the limits on
    // workers per namespace.
    bool ready() const;
    // Returns when the next delayed key is due, or nullopt if there is none.
    std::optional<base::SteadyTime> nextDue() const;
    // Returns the number of ready keys by priority, including keys in progress that will run again.
    std::map<int, size_t> depth() const;

    struct Working {
        size_t count = 0;
        std::chrono::duration<double> sum{};
        std::chrono::duration<double> longest{};
        kube::ObjectKey oldest{};  // the key that has been in progress longest
    };
    Working working() const;

  private:
    struct Item {
        int priority = 0;
        uint64_t place = 0;                   // the arrival order; 0 while delayed
        std::optional<base::SteadyTime> due;  // set while the key is delayed
        base::SteadyTime readyAt{};
    };

    bool insert(const kube::ObjectKey& key, std::optional<base::SteadyTime> due, int priority);
    void raise(const kube::ObjectKey& key, Item& item, int priority);
    void makeReady(const kube::ObjectKey& key, Item& item);
    void leaveLine(int priority);
    void promote();
    base::SteadyTime firstDue() const;
    bool unguarded() const;
    void sleep(std::unique_lock<std::mutex>& lock);
    bool mayTakeWorker(const std::string& namespace_, base::SteadyTime now) const;
    std::optional<Lease> take();
    void finish(const kube::ObjectKey& key);

    const base::Clock& clock_;
    const size_t workers_;
    mutable std::mutex mutex_;
    std::condition_variable changed_;
    std::map<kube::ObjectKey, Item> items_;
    FairLine ready_;  // the due keys, except those in progress
    std::set<std::pair<base::SteadyTime, kube::ObjectKey>> waiting_;
    std::map<kube::ObjectKey, base::SteadyTime> working_;
    std::map<std::string, base::SteadyTime> slowUntil_;  // when a namespace stops counting as slow
    std::map<int, size_t> depth_;  // ready items by priority, so that depth() needs no scan
    std::optional<base::SteadyTime> alarm_;  // when the thread waiting for a delayed key wakes
    uint64_t lastPlace_ = 0;
    bool closed_ = false;
};

}  // namespace runtime
