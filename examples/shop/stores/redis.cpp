#include "shop/stores/redis.h"

#include <hiredis/hiredis.h>
#include <sys/time.h>

#include "shop/stores/url.h"

namespace shop {
namespace {

// Whatever is in Redis can be had without it, or done again: nobody waits long for it.
constexpr timeval kRedisTimeout{.tv_sec = 1, .tv_usec = 0};

Reply converted(const redisReply& reply) {
    Reply out;
    out.number = reply.integer;
    if (reply.type == REDIS_REPLY_STRING || reply.type == REDIS_REPLY_STATUS) {
        out.text.emplace(reply.str, reply.len);
    }
    for (std::size_t i = 0; i < reply.elements; ++i) {
        const redisReply& item = *reply.element[i];
        out.items.emplace_back(item.str == nullptr ? "" : item.str, item.len);
    }
    return out;
}

bool send(redisContext* connection, const Redis::Command& command) {
    std::vector<const char*> parts;
    std::vector<std::size_t> lengths;
    for (const std::string& part : command) {
        parts.push_back(part.data());
        lengths.push_back(part.size());
    }
    return redisAppendCommandArgv(connection, static_cast<int>(parts.size()), parts.data(),
                                  lengths.data()) == REDIS_OK;
}

std::optional<std::vector<Reply>> ask(redisContext* connection,
                                      const std::vector<Redis::Command>& commands) {
    for (const auto& command : commands) {
        if (!send(connection, command)) {
            return std::nullopt;
        }
    }
    std::vector<Reply> out;
    for (std::size_t i = 0; i < commands.size(); ++i) {
        void* answer = nullptr;
        if (redisGetReply(connection, &answer) != REDIS_OK || answer == nullptr) {
            return std::nullopt;
        }
        const std::unique_ptr<redisReply, void (*)(void*)> reply(static_cast<redisReply*>(answer),
                                                                 freeReplyObject);
        // A replica that was the primary until now refuses writes: the next connection may lead on.
        if (reply->type == REDIS_REPLY_ERROR) {
            return std::nullopt;
        }
        out.push_back(converted(*reply));
    }
    return out;
}

}  // namespace

Redis::Connection::~Connection() {
    redisFree(handle);
}

std::unique_ptr<Redis> Redis::at(const std::string& url) {
    const auto parts = parseUrl(url, "redis");
    if (!parts) {
        return nullptr;
    }
    return std::unique_ptr<Redis>(new Redis({.host = parts->host,
                                             .port = parts->port == 0 ? 6379 : parts->port,
                                             .user = parts->user,
                                             .password = parts->password,
                                             .database = parts->path}));
}

std::unique_ptr<Redis::Connection> Redis::open() const {
    auto connection = std::make_unique<Connection>(
        redisConnectWithTimeout(address_.host.c_str(), address_.port, kRedisTimeout));
    if (connection->handle == nullptr || connection->handle->err != 0) {
        return nullptr;
    }
    redisSetTimeout(connection->handle, kRedisTimeout);
    std::vector<Command> greeting;
    if (!address_.password.empty()) {
        Command login{"AUTH", address_.password};
        if (!address_.user.empty()) {
            login.insert(login.begin() + 1, address_.user);
        }
        greeting.push_back(std::move(login));
    }
    if (!address_.database.empty()) {
        greeting.push_back({"SELECT", address_.database});
    }
    return greeting.empty() || ask(connection->handle, greeting) ? std::move(connection) : nullptr;
}

std::optional<std::vector<Reply>> Redis::run(const std::vector<Command>& commands) {
    return connections_.use([this] { return open(); },
                            [&](Connection& one) { return ask(one.handle, commands); });
}

}  // namespace shop
