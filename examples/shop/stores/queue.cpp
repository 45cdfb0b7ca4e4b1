#include "shop/stores/queue.h"

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/framing.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_framing.h>
#include <amqp_tcp_socket.h>
#endif
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/time.h>

#include "shop/stores/url.h"

namespace shop {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr amqp_channel_t kChannel = 1;
constexpr int kHeartbeatSeconds = 15;
constexpr timeval kConnectPatience{.tv_sec = 3, .tv_usec = 0};
constexpr timeval kReplyPatience{.tv_sec = 10, .tv_usec = 0};
// A queue whose leader was lost answers after about ten seconds.
constexpr std::chrono::seconds kConfirmPatience{15};
constexpr std::chrono::seconds kLastPatience{1};  // when the process is to end

timeval span(milliseconds time) {
    return {.tv_sec = time.count() / 1000, .tv_usec = time.count() % 1000 * 1000};
}

amqp_bytes_t bytes(const std::string& text) {
    return {.len = text.size(), .bytes = const_cast<char*>(text.data())};
}

// The kernel notices a dead machine within seconds; heartbeats take half a minute.
void noticeDeadPeers(int socket) {
    const auto set = [socket](int level, int option, int value) {
        setsockopt(socket, level, option, &value, sizeof(value));
    };
    set(SOL_SOCKET, SO_KEEPALIVE, 1);
    set(IPPROTO_TCP, TCP_KEEPIDLE, 5);
    set(IPPROTO_TCP, TCP_KEEPINTVL, 2);
    set(IPPROTO_TCP, TCP_USER_TIMEOUT, 8000);
}

std::optional<Url> parsed(const std::string& url) {
    auto parts = parseUrl(url, "amqp");
    if (parts && parts->port == 0) {
        parts->port = AMQP_PROTOCOL_PORT;
    }
    if (parts && parts->path.empty()) {
        parts->path = "/";
    }
    return parts;
}

}  // namespace

Queue::Queue(std::string name) : connection_(amqp_new_connection()), name_(std::move(name)) {}

Queue::~Queue() {
    if (!lost_) {
        const timeval short_{.tv_sec = 1, .tv_usec = 0};
        amqp_set_rpc_timeout(connection_, &short_);
        amqp_connection_close(connection_, AMQP_REPLY_SUCCESS);
    }
    amqp_destroy_connection(connection_);
}

bool Queue::understands(const std::string& url) {
    return parsed(url).has_value();
}

bool Queue::accepted() {
    lost_ = lost_ || amqp_get_rpc_reply(connection_).reply_type != AMQP_RESPONSE_NORMAL;
    return !lost_;
}

bool Queue::connect(const std::string& url) {
    const auto parts = parsed(url);
    amqp_socket_t* socket = amqp_tcp_socket_new(connection_);
    lost_ = true;
    if (!parts || socket == nullptr ||
        amqp_socket_open_noblock(socket, parts->host.c_str(), parts->port, &kConnectPatience) !=
            AMQP_STATUS_OK) {
        return false;
    }
    noticeDeadPeers(amqp_get_sockfd(connection_));
    amqp_set_handshake_timeout(connection_, &kReplyPatience);
    amqp_set_rpc_timeout(connection_, &kReplyPatience);
    const auto reply =
        amqp_login(connection_, parts->path.c_str(), 0, AMQP_DEFAULT_FRAME_SIZE, kHeartbeatSeconds,
                   AMQP_SASL_METHOD_PLAIN, parts->user.c_str(), parts->password.c_str());
    if (reply.reply_type != AMQP_RESPONSE_NORMAL) {
        return false;
    }
    lost_ = false;
    amqp_channel_open(connection_, kChannel);
    if (!accepted()) {
        return false;
    }
    amqp_queue_declare(connection_, kChannel, bytes(name_), 1, 0, 0, 0, amqp_empty_table);
    return accepted();
}

std::unique_ptr<Queue> Queue::toPublish(const std::string& url, const std::string& name) {
    std::unique_ptr<Queue> queue(new Queue(name));
    if (!queue->connect(url)) {
        return nullptr;
    }
    amqp_confirm_select(queue->connection_, kChannel);
    return queue->accepted() ? std::move(queue) : nullptr;
}

std::unique_ptr<Queue> Queue::toConsume(const std::string& url, const std::string& name) {
    std::unique_ptr<Queue> queue(new Queue(name));
    if (!queue->connect(url)) {
        return nullptr;
    }
    amqp_basic_qos(queue->connection_, kChannel, 0, 1, 0);
    if (!queue->accepted()) {
        return nullptr;
    }
    amqp_basic_consume(queue->connection_, kChannel, bytes(name), amqp_empty_bytes, 0, 0, 0,
                       amqp_empty_table);
    return queue->accepted() ? std::move(queue) : nullptr;
}

bool Queue::publish(const std::string& text, const std::stop_token& stop,
                    const std::string& request) {
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG | AMQP_BASIC_MESSAGE_ID_FLAG;
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    properties.message_id = bytes(text);
    if (!request.empty()) {
        properties._flags |= AMQP_BASIC_CORRELATION_ID_FLAG;
        properties.correlation_id = bytes(request);
    }
    // Mandatory: a message that no queue takes comes back instead of being confirmed and dropped.
    const int sent = amqp_basic_publish(connection_, kChannel, amqp_empty_bytes, bytes(name_), 1, 0,
                                        &properties, bytes(text));
    lost_ = lost_ || sent != AMQP_STATUS_OK || !isConfirmed(stop);
    return !lost_;
}

bool Queue::isConfirmed(const std::stop_token& stop) {
    const auto start = Clock::now();
    const timeval step = span(milliseconds(200));
    while (Clock::now() < start + (stop.stop_requested() ? kLastPatience : kConfirmPatience)) {
        amqp_frame_t frame;
        amqp_maybe_release_buffers(connection_);
        const int status = amqp_simple_wait_frame_noblock(connection_, &frame, &step);
        if (status == AMQP_STATUS_TIMEOUT) {
            continue;
        }
        // One message is under way, so that an acknowledgement can only mean this one.
        return status == AMQP_STATUS_OK && frame.frame_type == AMQP_FRAME_METHOD &&
               frame.payload.method.id == AMQP_BASIC_ACK_METHOD;
    }
    return false;
}

std::optional<Message> Queue::next(milliseconds patience) {
    const timeval step = span(patience);
    amqp_envelope_t envelope;
    amqp_maybe_release_buffers(connection_);
    const auto reply = amqp_consume_message(connection_, &envelope, &step, 0);
    if (reply.reply_type != AMQP_RESPONSE_NORMAL) {
        lost_ = reply.library_error != AMQP_STATUS_TIMEOUT;
        return std::nullopt;
    }
    const amqp_bytes_t& body = envelope.message.body;
    Message message{.tag = envelope.delivery_tag,
                    .text = std::string(static_cast<const char*>(body.bytes), body.len)};
    if (const auto& properties = envelope.message.properties;
        (properties._flags & AMQP_BASIC_CORRELATION_ID_FLAG) != 0) {
        message.request.assign(static_cast<const char*>(properties.correlation_id.bytes),
                               properties.correlation_id.len);
    }
    amqp_destroy_envelope(&envelope);
    return message;
}

void Queue::finish(const Message& message) {
    lost_ = lost_ || amqp_basic_ack(connection_, kChannel, message.tag, 0) != AMQP_STATUS_OK;
}

void Queue::refuse(const Message& message) {
    lost_ = lost_ || amqp_basic_reject(connection_, kChannel, message.tag, 0) != AMQP_STATUS_OK;
}

void Queue::wait(milliseconds time) {
    const auto until = Clock::now() + time;
    while (!lost_) {
        const auto left = std::chrono::duration_cast<milliseconds>(until - Clock::now());
        if (left.count() <= 0) {
            return;
        }
        const timeval step = span(left);
        amqp_frame_t frame;
        // With a message in hand no other one comes: whatever arrives is the connection's end.
        lost_ = amqp_simple_wait_frame_noblock(connection_, &frame, &step) != AMQP_STATUS_TIMEOUT;
    }
}

}  // namespace shop
