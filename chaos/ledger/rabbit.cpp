#include "chaos/ledger/rabbit.h"

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/framing.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_framing.h>
#include <amqp_tcp_socket.h>
#endif

#include <algorithm>
#include <array>
#include <charconv>
#include <condition_variable>
#include <cstdio>
#include <functional>
#include <mutex>
#include <random>
#include <set>
#include <thread>

#include "chaos/ledger/address.h"

namespace chaos::ledger {
namespace {

using namespace std::chrono_literals;
using base::SteadyTime;
using Clock = std::chrono::steady_clock;

constexpr amqp_channel_t kChannel = 1;
constexpr int kFrame = 131072;
constexpr uint16_t kPrefetch = 200;
// Between two signs of life of a consumer; who misses two of them hangs up.
constexpr int kHeartbeatSeconds = 2;
// Brokers notice a lost one within 10 s. RabbitMQ 4.3 then holds its consumers' messages for the 5 s
// that the operator configures.
constexpr auto kNoticed = 15s;
constexpr auto kResubscribe = 250ms;
constexpr int kExpiresMilliseconds = 600'000;
constexpr const char* kMarker = "marker ";

amqp_bytes_t bytes(const std::string& text) {
    return {text.size(), const_cast<char*>(text.data())};
}

std::string textOf(const amqp_bytes_t& from) {
    return {static_cast<const char*>(from.bytes), from.len};
}

timeval until(SteadyTime deadline) {
    auto left =
        std::max(std::chrono::duration_cast<std::chrono::microseconds>(deadline - Clock::now()),
                 std::chrono::microseconds(0));
    timeval out{};
    out.tv_sec = static_cast<time_t>(left.count() / 1'000'000);
    out.tv_usec = static_cast<suseconds_t>(left.count() % 1'000'000);
    return out;
}

struct Login {
    std::string host;
    int port = 0;
    std::string vhost;
    std::string user;
    std::string password;
};

base::Result<Login> loginOf(std::string uri) {
    amqp_connection_info info;
    amqp_default_connection_info(&info);
    if (amqp_parse_url(uri.data(), &info) != AMQP_STATUS_OK || info.ssl != 0) {
        return base::fail("is no AMQP URI: amqp://USER:PASSWORD@HOST:5672/VHOST");
    }
    const std::string vhost = info.vhost;
    return Login{.host = info.host,
                 .port = info.port,
                 .vhost = vhost.empty() ? "/" : vhost,  // nobody names one ""
                 .user = info.user,
                 .password = info.password};
}

// One of several is as good as another; the next call may get another one.
std::string anyAddress(Address& name) {
    auto all = name.all();
    return all.substr(0, all.find(','));
}

struct Said {
    Outcome outcome = Outcome::Ok;
    std::string problem;
    bool ok() const { return outcome == Outcome::Ok; }
};

// One connection with one channel.
class Channel {
  public:
    Channel() = default;
    ~Channel() { close(); }
    Channel(const Channel&) = delete;
    Channel& operator=(const Channel&) = delete;

    bool isOpen() const { return state_ != nullptr; }
    amqp_connection_state_t state() const { return state_; }
    void close() {
        if (state_ != nullptr) {
            // Without a goodbye: it would wait for an answer.
            amqp_destroy_connection(state_);
            state_ = nullptr;
        }
    }

    Said open(const Login& login, const std::string& address, int heartbeat, SteadyTime deadline) {
        close();
        if (address.empty()) {
            return {Outcome::Resolve, "no address is known for " + login.host};
        }
        state_ = amqp_new_connection();
        auto* socket = amqp_tcp_socket_new(state_);
        auto limit = until(deadline);
        int opened = amqp_socket_open_noblock(socket, address.c_str(), login.port, &limit);
        if (opened != AMQP_STATUS_OK) {
            return hangUp(opened);
        }
        limit = until(deadline);
        amqp_set_handshake_timeout(state_, &limit);
        amqp_set_rpc_timeout(state_, &limit);
        auto reply = amqp_login(state_, login.vhost.c_str(), 0, kFrame, heartbeat,
                                AMQP_SASL_METHOD_PLAIN, login.user.c_str(), login.password.c_str());
        if (auto said = check(reply); !said.ok()) {
            return said;
        }
        amqp_channel_open(state_, kChannel);
        return check();
    }

    // Of the last call that waits for an answer. Whatever went wrong, the channel is of no use then.
    Said check() { return check(amqp_get_rpc_reply(state_)); }

    Said hangUp(int status) {
        close();
        bool late = status == AMQP_STATUS_TIMEOUT;
        bool never = status == AMQP_STATUS_SOCKET_ERROR || status == AMQP_STATUS_TCP_ERROR;
        return {late    ? Outcome::Timeout
                : never ? Outcome::Connect
                        : Outcome::Broken,
                amqp_error_string2(status)};
    }

  private:
    Said check(const amqp_rpc_reply_t& reply) {
        if (reply.reply_type == AMQP_RESPONSE_NORMAL) {
            return {};
        }
        if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION) {
            return hangUp(reply.library_error);
        }
        std::string why = "the server hung up";
        if (reply.reply.id == AMQP_CONNECTION_CLOSE_METHOD) {
            why = textOf(static_cast<amqp_connection_close_t*>(reply.reply.decoded)->reply_text);
        } else if (reply.reply.id == AMQP_CHANNEL_CLOSE_METHOD) {
            why = textOf(static_cast<amqp_channel_close_t*>(reply.reply.decoded)->reply_text);
        }
        close();
        return {Outcome::Refused, why};
    }

    amqp_connection_state_t state_ = nullptr;
};

base::Status statusOf(const Said& said, const char* what) {
    return said.ok() ? base::Status() : base::fail(std::string(what) + ": " + said.problem);
}

// Each call returns once the broker has confirmed what it published.
class Publisher {
  public:
    bool isOpen() const { return channel_.isOpen(); }

    Said open(const Login& login, const std::string& address, SteadyTime deadline) {
        auto opened = channel_.open(login, address, 0, deadline);
        if (!opened.ok()) {
            return opened;
        }
        lastTag_ = 0;
        amqp_confirm_select(channel_.state(), kChannel);
        return channel_.check();
    }

    Said publish(const std::string& queue, const std::string& text, SteadyTime deadline,
                 int64_t copies = 1, const std::string& contentType = "") {
        amqp_basic_properties_t durable{};
        durable._flags = AMQP_BASIC_DELIVERY_MODE_FLAG;
        durable.delivery_mode = AMQP_DELIVERY_PERSISTENT;
        if (!contentType.empty()) {
            durable._flags |= AMQP_BASIC_CONTENT_TYPE_FLAG;
            durable.content_type = bytes(contentType);
        }
        std::set<uint64_t> unconfirmed;
        for (int64_t copy = 0; copy < copies; ++copy) {
            int sent = amqp_basic_publish(channel_.state(), kChannel, amqp_empty_bytes,
                                          bytes(queue), 1, 0, &durable, bytes(text));
            if (sent != AMQP_STATUS_OK) {
                return broken(sent);
            }
            unconfirmed.insert(++lastTag_);
        }
        bool returned = false;
        for (;;) {
            amqp_maybe_release_buffers(channel_.state());
            auto limit = until(deadline);
            amqp_frame_t frame;
            int got = amqp_simple_wait_frame_noblock(channel_.state(), &frame, &limit);
            if (got != AMQP_STATUS_OK) {
                return got == AMQP_STATUS_TIMEOUT ? channel_.hangUp(got) : broken(got);
            }
            if (frame.frame_type != AMQP_FRAME_METHOD) {
                continue;  // of a message that came back
            }
            auto method = frame.payload.method.id;
            if (method == AMQP_BASIC_ACK_METHOD && !returned) {
                const auto* ack = static_cast<amqp_basic_ack_t*>(frame.payload.method.decoded);
                unconfirmed.erase(ack->multiple != 0 ? unconfirmed.begin()
                                                     : unconfirmed.lower_bound(ack->delivery_tag),
                                  unconfirmed.upper_bound(ack->delivery_tag));
                if (unconfirmed.empty()) {
                    return {};
                }
                continue;
            }
            returned = returned || method == AMQP_BASIC_RETURN_METHOD;
            if (method != AMQP_BASIC_RETURN_METHOD) {
                // Who stays on a channel that was refused may be refused until the end of the fault.
                channel_.close();
                return {method == AMQP_BASIC_ACK_METHOD || method == AMQP_BASIC_NACK_METHOD
                            ? Outcome::Refused
                            : Outcome::Broken,
                        returned ? "the queue is gone" : "the server refused the message"};
            }
        }
    }

  private:
    Said broken(int status) {
        auto said = channel_.hangUp(status);
        said.outcome = Outcome::Broken;
        return said;
    }

    Channel channel_;
    uint64_t lastTag_ = 0;  // the broker numbers the messages of a channel from 1
};

class RabbitLine final : public Line {
  public:
    using Open = std::function<Said(Publisher&, SteadyTime)>;
    RabbitLine(Open open, std::string queue) : open_(std::move(open)), queue_(std::move(queue)) {}

    Outcome open(SteadyTime deadline) override { return open_(publisher_, deadline).outcome; }
    bool isOpen() const override { return publisher_.isOpen(); }
    Outcome write(int64_t record, SteadyTime deadline) override {
        return publisher_.publish(queue_, std::to_string(record), deadline).outcome;
    }

  private:
    Open open_;
    std::string queue_;
    Publisher publisher_;
};

class RabbitQueue final : public BurstQueue {
  public:
    RabbitQueue(Login login, BurstTarget target)
        : login_(std::move(login)), target_(std::move(target)), name_(login_.host) {}

    base::Status publish(int64_t messages) override {
        const auto deadline = Clock::now() + 10s;
        auto said =
            publisher_.isOpen() ? Said() : publisher_.open(login_, anyAddress(name_), deadline);
        if (said.ok()) {
            said = publisher_.publish(target_.queue, target_.body, deadline, messages,
                                      target_.contentType);
        }
        return statusOf(said, "cannot publish to the queue");
    }

    base::Result<QueueDepth> depth() override { return depthOf(target_.queue); }

    base::Result<int64_t> deadLetters() override {
        const auto dead = depthOf(target_.queue + ".dead");
        if (!dead) {
            return std::unexpected(dead.error());
        }
        return dead->waiting;
    }

  private:
    base::Result<QueueDepth> depthOf(const std::string& queue) {
        auto said = reader_.isOpen()
                        ? Said()
                        : reader_.open(login_, anyAddress(name_), 0, Clock::now() + 3s);
        if (said.ok()) {
            amqp_maybe_release_buffers(reader_.state());
            // A passive declaration only reports on the queue.
            const auto* found = amqp_queue_declare(reader_.state(), kChannel, bytes(queue), 1, 0, 0,
                                                   0, amqp_empty_table);
            said = reader_.check();
            if (said.ok() && found != nullptr) {
                return QueueDepth{.waiting = found->message_count,
                                  .consumers = found->consumer_count};
            }
        }
        return base::fail("cannot read the length of queue " + queue + ": " + said.problem);
    }

    Login login_;
    BurstTarget target_;
    Address name_;
    Publisher publisher_;
    Channel reader_;
};

}  // namespace

struct Rabbit::Impl {
    Login login;
    std::string queue;
    std::string leader;
    std::unique_ptr<Address> name;

    std::mutex mutex;  // of everything below
    std::condition_variable arrived;
    Found found;
    int64_t lastMarker = 0;
    int64_t marker = 0;   // the last one that arrived
    SteadyTime complete;  // what the former consumer held has come back by then
    bool consumed = false;
    std::jthread consumer;

    std::string address() const { return anyAddress(*name); }
    Said open(Publisher& publisher, SteadyTime deadline) const {
        return publisher.open(login, address(), deadline);
    }

    void take(const std::string& text) {
        std::lock_guard lock(mutex);
        bool mark = text.starts_with(kMarker);
        const char* begin = text.data() + (mark ? std::string_view(kMarker).size() : 0);
        int64_t number = -1;
        std::from_chars(begin, text.data() + text.size(), number);
        if (mark) {
            marker = std::max(marker, number);
            arrived.notify_all();
        } else if (!found.records.add(number)) {
            ++found.doubled;
        }
    }

    Said subscribe(Channel& channel) {
        auto opened = channel.open(login, address(), kHeartbeatSeconds, Clock::now() + 2s);
        if (!opened.ok()) {
            return opened;
        }
        {
            std::lock_guard lock(mutex);
            complete = consumed ? Clock::now() + kNoticed : Clock::now();
            consumed = true;
        }
        amqp_basic_qos(channel.state(), kChannel, 0, kPrefetch, 0);
        if (auto said = channel.check(); !said.ok()) {
            return said;
        }
        amqp_basic_consume(channel.state(), kChannel, bytes(queue), amqp_empty_bytes, 0, 0, 0,
                           amqp_empty_table);
        return channel.check();
    }

    void consume(const std::stop_token& stop) {
        Channel channel;
        while (!stop.stop_requested()) {
            if (!channel.isOpen() && !subscribe(channel).ok()) {
                std::this_thread::sleep_for(kResubscribe);
                continue;
            }
            amqp_maybe_release_buffers(channel.state());
            amqp_envelope_t envelope;
            timeval limit{.tv_sec = 0, .tv_usec = 200'000};
            auto got = amqp_consume_message(channel.state(), &envelope, &limit, 0);
            if (got.reply_type == AMQP_RESPONSE_NORMAL) {
                take(textOf(envelope.message.body));
                auto tag = envelope.delivery_tag;
                amqp_destroy_envelope(&envelope);
                if (amqp_basic_ack(channel.state(), kChannel, tag, 0) != AMQP_STATUS_OK) {
                    channel.close();
                }
            } else if (got.reply_type != AMQP_RESPONSE_LIBRARY_EXCEPTION ||
                       got.library_error != AMQP_STATUS_TIMEOUT) {
                channel.close();  // also when the server has ended the subscription
            }
        }
    }
};

Rabbit::Rabbit(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Rabbit::~Rabbit() = default;

base::Result<std::unique_ptr<Rabbit>> Rabbit::at(const std::string& uri,
                                                 const std::string& leader) {
    auto login = loginOf(uri);
    if (!login) {
        return std::unexpected(login.error());
    }
    auto impl = std::make_unique<Impl>();
    impl->login = std::move(*login);
    impl->name = std::make_unique<Address>(impl->login.host);
    std::array<char, 40> name{};
    std::snprintf(name.data(), name.size(), "scalableapp-ledger-%08x", std::random_device()());
    impl->queue = name.data();
    impl->leader = leader;
    return std::unique_ptr<Rabbit>(new Rabbit(std::move(impl)));
}

std::string Rabbit::target() const {
    const auto& login = impl_->login;
    return "amqp://" + login.host + ":" + std::to_string(login.port) + "/" + login.vhost;
}

std::string Rabbit::queue() const {
    return impl_->queue;
}

base::Status Rabbit::prepare(SteadyTime deadline) {
    Channel channel;
    auto broker = impl_->leader.empty() ? impl_->address() : impl_->leader;
    auto opened = channel.open(impl_->login, broker, 0, deadline);
    if (!opened.ok()) {
        return statusOf(opened, "cannot connect to the queue");
    }
    std::array<amqp_table_entry_t, 3> wishes{};
    wishes[0].key = amqp_cstring_bytes("x-queue-type");
    wishes[0].value.kind = AMQP_FIELD_KIND_UTF8;
    wishes[0].value.value.bytes = amqp_cstring_bytes("quorum");
    wishes[1].key = amqp_cstring_bytes("x-expires");
    wishes[1].value.kind = AMQP_FIELD_KIND_I32;
    wishes[1].value.value.i32 = kExpiresMilliseconds;
    // The broker that declares the queue leads it.
    wishes[2].key = amqp_cstring_bytes("x-queue-leader-locator");
    wishes[2].value.kind = AMQP_FIELD_KIND_UTF8;
    wishes[2].value.value.bytes = amqp_cstring_bytes("client-local");
    amqp_queue_declare(channel.state(), kChannel, bytes(impl_->queue), 0, 1, 0, 0,
                       {static_cast<int>(wishes.size()), wishes.data()});
    auto declared = channel.check();
    if (declared.ok() && !impl_->consumer.joinable()) {
        impl_->consumer =
            std::jthread([all = impl_.get()](const std::stop_token& stop) { all->consume(stop); });
    }
    return statusOf(declared, "cannot create the ledger's queue");
}

std::unique_ptr<Line> Rabbit::line(int) {
    return std::make_unique<RabbitLine>(
        [all = impl_.get()](Publisher& publisher, SteadyTime deadline) {
            return all->open(publisher, deadline);
        },
        impl_->queue);
}

base::Status Rabbit::readBack(Found& present, SteadyTime deadline) {
    auto& all = *impl_;
    Publisher publisher;
    if (auto opened = all.open(publisher, deadline); !opened.ok()) {
        return statusOf(opened, "cannot connect to the queue");
    }
    int64_t wanted = 0;
    {
        std::lock_guard lock(all.mutex);
        wanted = ++all.lastMarker;
    }
    auto sent = publisher.publish(all.queue, kMarker + std::to_string(wanted), deadline);
    if (!sent.ok()) {
        return statusOf(sent, "cannot write into the queue");
    }
    std::unique_lock lock(all.mutex);
    if (!all.arrived.wait_until(lock, deadline, [&] { return all.marker >= wanted; })) {
        return base::fail("the queue does not deliver what it took");
    }
    if (Clock::now() < all.complete) {
        return base::fail("the server may still hold messages for a connection that was lost");
    }
    present = all.found;
    return {};
}

base::Status Rabbit::remove(SteadyTime deadline) {
    impl_->consumer = {};
    Channel channel;
    auto opened = channel.open(impl_->login, impl_->address(), 0, deadline);
    if (opened.ok()) {
        amqp_queue_delete(channel.state(), kChannel, bytes(impl_->queue), 0, 0);
        opened = channel.check();
    }
    return statusOf(opened, "cannot remove the ledger's queue");
}

base::Result<std::unique_ptr<BurstQueue>> rabbitQueue(const std::string& uri, BurstTarget target) {
    auto login = loginOf(uri);
    if (!login) {
        return std::unexpected(login.error());
    }
    return std::unique_ptr<BurstQueue>(
        std::make_unique<RabbitQueue>(std::move(*login), std::move(target)));
}

}  // namespace chaos::ledger
