// A queue burst against a simulated queue, and its client against a real RabbitMQ.
#include "chaos/ledger/burst.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

#include "chaos/ledger/rabbit.h"
#include "chaos/support/rabbit.h"

namespace chaos::ledger {
namespace {

using namespace std::chrono_literals;

class SimulatedQueue final : public BurstQueue {
  public:
    base::Status publish(int64_t messages) override {
        ++publishCalls;
        if (state.waiting + messages > maxLength) {
            return base::fail("the queue is full");
        }
        state.waiting += messages;
        return {};
    }
    base::Result<QueueDepth> depth() override {
        if (!reachable) {
            return base::fail("no broker");
        }
        return state;
    }
    base::Result<int64_t> deadLetters() override { return dead; }

    // Returns the progress as the controller reads it from the log.
    probe::BurstProgress run(int64_t messages, std::chrono::seconds duration) {
        std::string log;
        const auto progress = runBurst(
            {messages, duration}, *this, [&](const std::string& line) { log += line + "\n"; },
            {.now = [&] { return now_; }, .wait = [&](auto pause) { return pass(pause); }});
        EXPECT_EQ(probe::parseSeries(log).burst, progress);
        return progress;
    }

    QueueDepth state{.waiting = 0, .consumers = 1};
    int64_t maxLength = 100000;
    int64_t dead = 7;
    int publishCalls = 0;
    bool reachable = true;
    bool rejects = false;
    std::chrono::seconds secondConsumerAfter = 1h;

  private:
    // Each consumer takes 20 messages a second.
    bool pass(std::chrono::milliseconds pause) {
        const auto taken = std::min<int64_t>(state.waiting, state.consumers * pause.count() / 50);
        state.waiting -= taken;
        dead += rejects ? taken : 0;
        now_ += pause;
        if (now_.time_since_epoch() >= secondConsumerAfter) {
            state.consumers = 2;
        }
        return true;
    }

    base::SteadyTime now_;
};

TEST(BurstPublisher, TimesTheBacklogAndNoticesMoreConsumers) {
    SimulatedQueue queue;
    queue.secondConsumerAfter = 10s;
    const auto progress = queue.run(600, 60s);
    EXPECT_EQ(progress.published, 600);
    EXPECT_EQ(progress.backlogPeak, 600);
    EXPECT_EQ(progress.moreConsumersMilliseconds, 10000);
    EXPECT_EQ(progress.clearedMilliseconds, 20000);
    EXPECT_EQ(progress.deadLettered, 0);
}

TEST(BurstPublisher, WaitsOnlyForItsOwnShareAndCountsDeadLetters) {
    SimulatedQueue queue;
    queue.state.waiting = 1000;
    queue.rejects = true;
    const auto progress = queue.run(100, 60s);
    EXPECT_EQ(progress.clearedMilliseconds, 5000);
    EXPECT_EQ(progress.deadLettered, queue.dead - 7);
    EXPECT_GE(progress.deadLettered, 100);
}

TEST(BurstPublisher, GivesUpAfterItsDuration) {
    SimulatedQueue queue;
    const auto progress = queue.run(1000, 10s);
    EXPECT_FALSE(progress.clearedMilliseconds);
    EXPECT_EQ(progress.waitingMilliseconds, 10000);
    EXPECT_EQ(progress.backlogLast, 800);
}

TEST(BurstPublisher, NeverPublishesAgainAfterAnError) {
    SimulatedQueue queue;
    queue.maxLength = 300;
    const auto progress = queue.run(1000, 10s);
    EXPECT_EQ(queue.publishCalls, 2);
    EXPECT_EQ(progress.published, 250);
    EXPECT_EQ(progress.problem, "the queue is full");
}

TEST(BurstPublisher, PublishesNothingToAQueueThatItCannotRead) {
    SimulatedQueue queue;
    queue.reachable = false;
    EXPECT_EQ(queue.run(10, 10s).problem, "no broker");
    EXPECT_EQ(queue.publishCalls, 0);
}

TEST(BurstClient, GetsBatchesConfirmedAndCreatesNoQueue) {
    if (!fake::RabbitServer::installed()) {
        GTEST_SKIP() << "there is no RabbitMQ (package rabbitmq-server)";
    }
    const fake::RabbitServer server;
    // A ledger provides a quorum queue with one consumer.
    const auto ledger = Rabbit::at(server.uri());
    ASSERT_TRUE(ledger);
    const auto now = [] { return std::chrono::steady_clock::now(); };
    const auto deadline = now() + 3min;
    while (!(*ledger)->prepare(now() + 10s)) {
        ASSERT_LT(now(), deadline) << "RabbitMQ did not start";
        std::this_thread::sleep_for(500ms);
    }
    const auto queue = rabbitQueue(
        server.uri(), {.queue = (*ledger)->queue(), .body = "5", .contentType = "text/plain"});
    ASSERT_TRUE(queue);
    EXPECT_TRUE((*queue)->publish(250));
    EXPECT_TRUE((*queue)->publish(50));
    Found found;
    ASSERT_TRUE((*ledger)->readBack(found, now() + 30s));
    EXPECT_EQ(found.doubled, 299);
    EXPECT_FALSE((*queue)->deadLetters());
    const auto depth = (*queue)->depth();
    ASSERT_TRUE(depth) << depth.error().message;
    EXPECT_EQ(depth->waiting, 0);
    EXPECT_EQ(depth->consumers, 1);

    const auto missing = rabbitQueue(server.uri(), {.queue = "missing", .body = "5"});
    EXPECT_FALSE((*missing)->publish(3));
    EXPECT_FALSE((*missing)->depth());
}

}  // namespace
}  // namespace chaos::ledger
