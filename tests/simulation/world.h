// The scheduler, clock and random source of one simulated run. The seed determines every order.
//
// Each step picks at random among the fibers whose condition holds and the calls that are due. When
// nothing can run, time jumps to the next moment at which something can. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "base/clock.h"
#include "simulation/fiber.h"

namespace simulation {

class World final : public base::Clock {
  public:
    using Duration = std::chrono::nanoseconds;
    using Condition = std::function<bool()>;

    World(uint64_t seed, bool traced);
    ~World() override;

    base::SteadyTime steady() const override { return now_; }
    base::WallTime wall() const override;

    // --- Random numbers
    uint64_t below(uint64_t limit);  // [0, limit)
    bool chance(double probability);
    Duration between(Duration least, Duration most);
    double fraction();  // [0, 1)

    // --- Scheduling
    void spawn(const std::string& name, std::function<void()> body);
    // Schedules a call and returns its ID. Once due, the call waits until `allowed` is true.
    uint64_t at(base::SteadyTime time, std::function<void()> call, Condition allowed = {});
    uint64_t later(Duration pause, std::function<void()> call) {
        return at(now_ + pause, std::move(call));
    }
    void cancel(uint64_t call) { calls_.erase(call); }

    // --- Functions for the running fiber
    // Waits until the condition holds. Returns false if `until` comes first.
    bool wait(const Condition& condition, std::optional<base::SteadyTime> until = {});
    // Keeps the fiber from running whenever `suspended` is true, as in a suspended process.
    void holdWhile(Condition suspended);

    void run(Duration time);
    // Runs until the condition holds. Returns false if `limit` passes first.
    bool runUntil(const Condition& condition, Duration limit);
    // Runs until every fiber has ended. Returns false if `limit` passes first.
    bool drain(Duration limit);

    // --- Trace and results
    bool traced() const { return traced_; }
    void trace(const std::string& line);
    const std::vector<std::string>& lines() const { return lines_; }
    // Returns a hash of everything that happened. Identical runs have the same digest.
    uint64_t digest() const { return digest_; }
    void violated(const std::string& what);
    const std::vector<std::string>& violations() const { return violations_; }

  private:
    struct Thread {
        std::string name;
        std::unique_ptr<Fiber> fiber;
        Condition condition;
        Condition suspended;
        std::optional<base::SteadyTime> until;
    };
    struct Call {
        base::SteadyTime time;
        std::function<void()> call;
        Condition allowed;
    };

    bool go();  // Runs one fiber or call. Returns false if nothing can run now.
    std::optional<base::SteadyTime> next() const;

    std::mt19937_64 random_;
    base::SteadyTime now_{std::chrono::hours(1)};
    std::vector<std::unique_ptr<Thread>> threads_;
    Thread* running_ = nullptr;
    std::map<uint64_t, Call> calls_;
    uint64_t lastCall_ = 0;
    bool traced_;
    uint64_t digest_ = 1469598103934665603U;
    std::vector<std::string> lines_;
    std::vector<std::string> violations_;
};

}  // namespace simulation
