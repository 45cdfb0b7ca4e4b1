#include "e2e/queue/client.h"

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/framing.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_framing.h>
#include <amqp_tcp_socket.h>
#endif

#include <vector>

namespace queue_client {
namespace {

constexpr amqp_channel_t kChannel = 1;
constexpr timeval kConnectTimeout{3, 0};
constexpr timeval kAnswerTimeout{5, 0};
// Longer than a queue needs to find another leader: who gives up earlier only publishes twice.
constexpr timeval kConfirmTimeout{15, 0};

amqp_bytes_t bytes(const std::string& text) {
    return {text.size(), const_cast<char*>(text.data())};
}

bool good(const amqp_rpc_reply_t& reply) {
    return reply.reply_type == AMQP_RESPONSE_NORMAL;
}

}  // namespace

void Client::Close::operator()(amqp_connection_state_t_* state) const {
    amqp_destroy_connection(state);
}

bool Client::fail() {
    state_.reset();
    consumes_ = false;
    return false;
}

bool Client::open() {
    if (state_) {
        return true;
    }
    std::vector<char> url(url_.begin(), url_.end());
    url.push_back('\0');
    amqp_connection_info at{};
    if (amqp_parse_url(url.data(), &at) != AMQP_STATUS_OK) {
        return false;
    }
    state_.reset(amqp_new_connection());
    auto* state = state_.get();
    amqp_set_rpc_timeout(state, &kAnswerTimeout);
    auto* socket = amqp_tcp_socket_new(state);
    if (socket == nullptr ||
        amqp_socket_open_noblock(socket, at.host, at.port, &kConnectTimeout) != AMQP_STATUS_OK ||
        !good(amqp_login(state, at.vhost, 0, AMQP_DEFAULT_FRAME_SIZE, 10, AMQP_SASL_METHOD_PLAIN,
                         at.user, at.password))) {
        return fail();
    }
    amqp_channel_open(state, kChannel);
    if (!good(amqp_get_rpc_reply(state))) {
        return fail();
    }
    amqp_confirm_select(state, kChannel);
    return good(amqp_get_rpc_reply(state)) || fail();
}

bool Client::publish(const std::string& queue, const std::string& body) {
    if (!open()) {
        return false;
    }
    amqp_basic_properties_t properties{};
    properties._flags = AMQP_BASIC_DELIVERY_MODE_FLAG;
    properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
    constexpr amqp_boolean_t kMandatory = 1;  // without a queue of that name it comes back
    if (amqp_basic_publish(state_.get(), kChannel, amqp_empty_bytes, bytes(queue), kMandatory, 0,
                           &properties, bytes(body)) != AMQP_STATUS_OK) {
        return fail();
    }
    amqp_frame_t frame{};
    timeval wait = kConfirmTimeout;
    while (amqp_simple_wait_frame_noblock(state_.get(), &frame, &wait) == AMQP_STATUS_OK) {
        if (frame.frame_type != AMQP_FRAME_METHOD) {
            continue;
        }
        if (frame.payload.method.id == AMQP_BASIC_ACK_METHOD) {
            amqp_maybe_release_buffers(state_.get());
            return true;
        }
        // Refused, returned, or the end of the channel: another one has no such past.
        return fail();
    }
    return fail();
}

std::optional<Message> Client::next(const std::string& queue, std::chrono::milliseconds wait) {
    if (!open()) {
        return std::nullopt;
    }
    auto* state = state_.get();
    if (!consumes_) {
        amqp_basic_qos(state, kChannel, 0, 1, 0);
        amqp_basic_consume(state, kChannel, bytes(queue), amqp_empty_bytes, 0, 0, 0,
                           amqp_empty_table);
        if (!good(amqp_get_rpc_reply(state))) {
            fail();
            return std::nullopt;
        }
        consumes_ = true;
    }
    amqp_maybe_release_buffers(state);
    amqp_envelope_t envelope{};
    timeval time{wait.count() / 1000, (wait.count() % 1000) * 1000};
    auto reply = amqp_consume_message(state, &envelope, &time, 0);
    if (!good(reply)) {
        if (reply.reply_type != AMQP_RESPONSE_LIBRARY_EXCEPTION ||
            reply.library_error != AMQP_STATUS_TIMEOUT) {
            fail();
        }
        return std::nullopt;
    }
    const auto& body = envelope.message.body;
    Message out{.tag = envelope.delivery_tag,
                .body = std::string(static_cast<const char*>(body.bytes), body.len)};
    amqp_destroy_envelope(&envelope);
    return out;
}

bool Client::confirm(const Message& message) {
    return state_ &&
           (amqp_basic_ack(state_.get(), kChannel, message.tag, 0) == AMQP_STATUS_OK || fail());
}

bool Client::reject(const Message& message) {
    return state_ &&
           (amqp_basic_reject(state_.get(), kChannel, message.tag, 1) == AMQP_STATUS_OK || fail());
}

bool Client::declare(const std::string& queue, bool durable, bool locator) {
    if (!open()) {
        return false;
    }
    amqp_table_entry_t argument{};
    argument.key = amqp_cstring_bytes("x-queue-master-locator");
    argument.value.kind = AMQP_FIELD_KIND_UTF8;
    argument.value.value.bytes = amqp_cstring_bytes("client-local");
    amqp_queue_declare(state_.get(), kChannel, bytes(queue), 0, durable ? 1 : 0, 0, 0,
                       {locator ? 1 : 0, &argument});
    return good(amqp_get_rpc_reply(state_.get())) || fail();
}

}  // namespace queue_client
