// A ledger through a real RabbitMQ that crashes, and one out of which somebody takes a message.
#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_tcp_socket.h>
#endif
#include <gtest/gtest.h>

#include <thread>

#include "chaos/ledger/ledger.h"
#include "chaos/ledger/rabbit.h"
#include "chaos/support/rabbit.h"

namespace {

using namespace chaos::ledger;
using namespace std::chrono_literals;
using chaos::fake::RabbitServer;

class QueueLedger : public testing::Test {
  protected:
    void SetUp() override {
        if (!RabbitServer::installed()) {
            GTEST_SKIP() << "there is no RabbitMQ (package rabbitmq-server)";
        }
        auto made = Rabbit::at(server.uri());
        ASSERT_TRUE(made);
        store = std::move(*made);
    }

    // Until everything that was confirmed has arrived, or the ledger says what is missing.
    chaos::probe::Series kept(const std::function<void()>& meanwhile) {
        Ledger ledger(
            {.writesPerSecond = 100, .duration = 10min, .startWithin = 3min}, *store, "messages",
            [&](const std::string& line) { say(line); }, base::systemClock());
        std::jthread writing([&] { EXPECT_TRUE(ledger.run()); });
        // In this thread: a server that it starts goes with it.
        readBack();
        meanwhile();
        readBack();
        ledger.stop();
        writing.join();
        auto all = chaos::probe::parseSeries(lines_);
        EXPECT_EQ(all.malformed, 0) << lines_;
        return all.views.at(0).series;
    }

    RabbitServer server;
    std::unique_ptr<Rabbit> store;

  private:
    void say(const std::string& line) {
        std::lock_guard lock(mutex_);
        lines_ += line + "\n";
        good_ += line.find("\"acknowledged\"") != std::string::npos ? 1 : 0;
    }
    // Returns after one that began later.
    void readBack() {
        auto count = [&] {
            std::lock_guard lock(mutex_);
            return good_;
        };
        for (auto wanted = count() + 2; count() < wanted;) {
            std::this_thread::sleep_for(50ms);
        }
    }

    std::mutex mutex_;
    std::string lines_;
    int good_ = 0;
};

// Takes one message out of a queue, as a consumer that the ledger does not know of.
void steal(uint16_t port, const std::string& queue) {
    auto* connection = amqp_new_connection();
    auto* socket = amqp_tcp_socket_new(connection);
    ASSERT_EQ(amqp_socket_open(socket, "127.0.0.1", port), AMQP_STATUS_OK);
    amqp_login(connection, "/", 0, 131072, 0, AMQP_SASL_METHOD_PLAIN, "guest", "guest");
    amqp_channel_open(connection, 1);
    amqp_basic_qos(connection, 1, 0, 1, 0);
    amqp_basic_consume(connection, 1, amqp_cstring_bytes(queue.c_str()), amqp_empty_bytes, 0, 0, 0,
                       amqp_empty_table);
    amqp_envelope_t envelope;
    auto got = amqp_consume_message(connection, &envelope, nullptr, 0);
    ASSERT_EQ(got.reply_type, AMQP_RESPONSE_NORMAL);
    amqp_basic_ack(connection, 1, envelope.delivery_tag, 0);
    amqp_destroy_envelope(&envelope);
    amqp_connection_close(connection, AMQP_REPLY_SUCCESS);
    amqp_destroy_connection(connection);
}

TEST_F(QueueLedger, FindsTheOneMessageThatSomebodyTook) {
    auto series = kept([this] { steal(server.port(), store->queue()); });
    ASSERT_TRUE(series.readBack);
    EXPECT_EQ(series.readBack->problem, "");
    EXPECT_GT(series.readBack->acknowledged, 0);
    EXPECT_EQ(series.readBack->lost, 1);
}

TEST_F(QueueLedger, LosesNothingInACrash) {
    auto series = kept([this] {
        server.crash();
        std::this_thread::sleep_for(1s);
        server.start();
    });
    int64_t ok = 0;
    int64_t gap = 0;
    for (const auto& second : series.seconds) {
        ok += second.ok();
        gap = std::max(gap, second.gapMs);
    }
    EXPECT_GE(gap, 1000);
    ASSERT_TRUE(series.readBack);
    EXPECT_EQ(series.readBack->problem, "");
    EXPECT_EQ(series.readBack->acknowledged, ok);
    EXPECT_EQ(series.readBack->lost, 0);
}

TEST(RabbitUri, AWrongOneIsNeverRepeated) {
    for (const char* uri : {"http://app:s3cret@host/", "amqps://app:s3cret@host/", "s3cret"}) {
        auto store = Rabbit::at(uri);
        ASSERT_FALSE(store) << uri;
        EXPECT_EQ(store.error().message.find("s3cret"), std::string::npos) << uri;
    }
    auto store = Rabbit::at("amqp://app:s3cret@127.0.0.1:5673/orders");
    ASSERT_TRUE(store);
    EXPECT_EQ((*store)->target(), "amqp://127.0.0.1:5673/orders");
}

}  // namespace
