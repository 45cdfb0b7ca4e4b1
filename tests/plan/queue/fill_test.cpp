// Queues and the brokers' volumes warn before publishers are refused or blocked.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "chaos/support/rabbit.h"
#include "plan/queue/backlog.h"
#include "plan/queue/brokers.h"
#include "plan/queue/state.h"
#include "support/free_port.h"

namespace broker_fill_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;

class BrokerFill : public testing::Test {
  protected:
    BrokerFill() { use("{}"); }

    void use(const std::string& queue, int64_t volumeGiB = 5) {
        app_ = plan_test::queued(queue);
        seen_ = plan_test::seenWith(app_, 3);
        plan_test::declared(seen_, app_);
        for (auto& child : seen_.children) {
            if (child["kind"] == "PersistentVolumeClaim") {
                child["status"]["capacity"]["storage"] = std::to_string(volumeGiB) + "Gi";
            }
        }
    }

    // Of the plan that follows this answer of the second broker.
    std::string warningsAfter(const std::string& report) {
        plan_test::answer(seen_, "queue/backlog/shop-rabbitmq-1", report);
        app_.remember(plan::planApp(app_, seen_).status);
        std::string out;
        for (const auto& warning : app_.status.warnings) {
            if (warning.tier == "queue") {
                out += warning.reason + ": " + warning.message;
            }
        }
        return out;
    }

    std::string digestOf(const std::string& report) const {
        return plan::backlogDigest(app_, seen_)({.status = 200, .body = report});
    }

    static std::string freeBytes(const std::string& value) {
        return "\nrabbitmq_detailed_disk_space_available_bytes " + value + "\n";
    }
    static std::string freeMiB(int64_t count) { return freeBytes(std::to_string(count << 20)); }
    static std::string waiting(const std::string& queue, int64_t count) {
        return R"(rabbitmq_detailed_queue_messages_ready{vhost="/",queue=")" + queue + "\"} " +
               std::to_string(count) + "\n";
    }

    api::ScalableApp app_;
    plan::Observed seen_;
};

TEST_F(BrokerFill, AVolumeWarnsBeforeTheDiskAlarm) {
    // The alarm is at 256 MiB, which leaves 4,864.
    EXPECT_EQ(warningsAfter(freeMiB(1300)), "");
    const auto warned = warningsAfter(freeMiB(1200));
    EXPECT_THAT(warned, AllOf(HasSubstr("VolumeAlmostFull: PVC data-shop-rabbitmq-1 "),
                              HasSubstr("`queue.storage.sizeGiB`")));
    EXPECT_NE(digestOf(freeMiB(1300)), digestOf(freeMiB(1200)));
    EXPECT_EQ(warningsAfter(freeMiB(1600)), warned);
    EXPECT_EQ(warningsAfter(freeBytes("unknown")), warned);
    EXPECT_EQ(warningsAfter(freeBytes("5.0e9")), "");
    for (const char* value : {"unknown", "NaN", "-1"}) {
        EXPECT_EQ(warningsAfter(freeBytes(value)), "") << value;
    }
    EXPECT_EQ(warningsAfter("\nrabbitmq_detailed_disk_space_available_bytes 50"), "") << "cut off";
}

TEST_F(BrokerFill, AQueueWarnsBeforeItsLimitAndDeadLettersBeforeTheMemoryAlarm) {
    use(R"({"queues": [{"name": "orders", "maxLength": 100000}]})");
    EXPECT_EQ(warningsAfter(waiting("orders", 79'000)), "");
    EXPECT_THAT(warningsAfter(waiting("orders", 80'000)),
                AllOf(HasSubstr("QueueAlmostFull: the queue orders "), HasSubstr("`maxLength`")));
    EXPECT_NE(digestOf(waiting("orders", 79'000)), digestOf(waiting("orders", 80'000)));
    EXPECT_EQ(warningsAfter(waiting("orders", 0) + waiting("orders.dead", 700'000)), "");
    EXPECT_THAT(warningsAfter(waiting("orders.dead", 800'000)),
                HasSubstr("queue peek shop orders"));
    use(R"({"queues": [{"name": "orders", "maxLength": 5000000}]})");
    EXPECT_THAT(warningsAfter(waiting("orders", 800'000)),
                HasSubstr("add consumers, or raise `queue.resources.limits.memory`"));
}

TEST_F(BrokerFill, AWarningStaysForItsQueueWhateverItsMessageWas) {
    use(R"({"queues": [{"name": "orders", "maxLength": 100000}, {"name": "mail", "maxLength": 100000}]})");
    ASSERT_NE(warningsAfter(waiting("mail", 80'000)), "");
    for (auto& warning : app_.status.warnings) {
        warning.message = "the wording of another release";
    }
    EXPECT_THAT(warningsAfter(waiting("orders", 75'000) + waiting("mail", 75'000)),
                HasSubstr("the queue mail "));
}

TEST_F(BrokerFill, QueuesWithoutALimitWarnBeforeTheMemoryAlarmAloneAndTogether) {
    use(R"({"queues": [{"name": "orders"}, {"name": "mail"}]})");
    const auto below = waiting("orders", 600'000) + waiting("mail", 0);
    const auto together = waiting("orders", 600'000) + waiting("mail", 200'000);
    EXPECT_EQ(warningsAfter(below), "");
    EXPECT_THAT(warningsAfter(together), HasSubstr("QueueAlmostFull: the queues together "));
    EXPECT_NE(digestOf(below), digestOf(together));
    EXPECT_EQ(warningsAfter(below), "");
    EXPECT_THAT(warningsAfter(waiting("orders", 800'000)),
                AllOf(HasSubstr("the queue orders "), HasSubstr("blocks all publishers")));
}

TEST_F(BrokerFill, ABusyBrokerGetsNoWarningAndWakesNoPlan) {
    const auto idle = digestOf(freeMiB(5000) + waiting("orders", 0));
    for (const auto& [free, count] : {std::pair(2000, 60'000), {200'000, 10}, {3000, 30'000}}) {
        const auto report = freeMiB(free) + waiting("orders", count);
        EXPECT_EQ(warningsAfter(report), "");
        EXPECT_EQ(digestOf(report), idle);
    }
}

TEST_F(BrokerFill, ARealBrokerReportsBoth) {
    if (!chaos::fake::RabbitServer::installed()) {
        GTEST_SKIP() << "no RabbitMQ";
    }
    const auto metrics = std::to_string(support::freePort());
    const auto management = std::to_string(support::freePort());
    const auto file = testing::TempDir() + "broker-fill-" + std::to_string(getpid()) + ".conf";
    std::ofstream(file) << "prometheus.tcp.ip = 127.0.0.1\nprometheus.tcp.port = " << metrics
                        << "\nmanagement.tcp.ip = 127.0.0.1\nmanagement.tcp.port = " << management
                        << "\n";
    const chaos::fake::RabbitServer server(
        {"RABBITMQ_CONFIG_FILE=" + file,
         "RABBITMQ_ENABLED_PLUGINS=rabbitmq_management,rabbitmq_prometheus"});
    const auto curl = [](std::vector<std::string> words) {
        words.insert(words.begin(), {"/usr/bin/env", "curl", "-sf", "--noproxy", "*", "-u",
                                     "guest:guest", "-H", "content-type: application/json"});
        return e2e::run(words);
    };
    const auto happens = [](const auto& holds) {
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(100);
        bool held = holds();
        for (; !held && std::chrono::steady_clock::now() < end; held = holds()) {
            std::this_thread::sleep_for(std::chrono::milliseconds(500));
        }
        return held;
    };
    const auto calls = "http://127.0.0.1:" + management + "/api";
    const bool started = happens([&] {
        return curl({"-XPUT", calls + "/queues/%2F/orders", "-d",
                     R"({"durable": true, "arguments": {"x-queue-type": "quorum"}})"})
            .ok();
    });
    std::filesystem::remove(file);
    ASSERT_TRUE(started);
    const auto url = "http://127.0.0.1:" + metrics + plan::backlogPolls(seen_, {}, {}).at(0).path;
    plan::PodAnswer report;
    const auto reportsWaiting = [&](int64_t count) {
        return happens([&] {
            report.body = curl({url}).out;
            return plan::waitingIn(report, "orders") == count && plan::freeDiskMiBIn(report) > 0;
        });
    };

    use(R"({"queues": [{"name": "orders", "maxLength": 5}]})", 1);
    ASSERT_TRUE(reportsWaiting(0)) << report.body;
    EXPECT_EQ(warningsAfter(report.body), "");
    for (int i = 0; i < 4; ++i) {
        curl(
            {calls + "/exchanges/%2F/amq.default/publish", "-d",
             R"({"routing_key": "orders", "properties": {}, "payload": "", "payload_encoding": "string"})"});
    }
    ASSERT_TRUE(reportsWaiting(4)) << report.body;
    EXPECT_THAT(warningsAfter(report.body), HasSubstr("QueueAlmostFull"));
    use("{}", plan::freeDiskMiBIn(report).value_or(0) / 100);
    EXPECT_THAT(warningsAfter(report.body), HasSubstr("VolumeAlmostFull"));
}

}  // namespace
}  // namespace broker_fill_test
