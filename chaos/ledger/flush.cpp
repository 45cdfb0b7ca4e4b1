#include "chaos/ledger/flush.h"

#include <hiredis/hiredis.h>
#include <sys/time.h>

#include <array>
#include <chrono>
#include <csignal>
#include <format>
#include <memory>
#include <thread>

#include "base/decimal.h"

namespace chaos::ledger {
namespace {

// Sends a command with at most one argument. Returns the reply, which must be a status, a number or
// one string.
base::Result<std::string> askRedis(redisContext* connection, const char* command,
                                   const char* argument = nullptr) {
    std::array words{command, argument};
    const std::unique_ptr<redisReply, void (*)(void*)> reply(
        static_cast<redisReply*>(
            redisCommandArgv(connection, argument == nullptr ? 1 : 2, words.data(), nullptr)),
        freeReplyObject);
    if (!reply) {
        return base::fail(std::format("Redis did not answer {}", command));
    }
    auto text = reply->str == nullptr ? std::to_string(reply->integer) : std::string(reply->str);
    if (reply->type == REDIS_REPLY_ERROR) {
        // Only the error code is reported, because the text may repeat the password.
        return base::fail(
            std::format("Redis refused {}: {}", command, text.substr(0, text.find(' '))));
    }
    return text;
}

base::Result<int64_t> flushOver(redisContext* connection, const std::string& password) {
    const auto login = askRedis(connection, "AUTH", password.c_str());
    const auto memory = login ? askRedis(connection, "INFO", "memory") : login;
    const auto size = memory ? askRedis(connection, "DBSIZE") : memory;
    if (!size) {
        return std::unexpected(size.error());
    }
    if (!memory->contains("maxmemory_policy:allkeys-")) {
        return base::fail(
            "the server's maxmemory-policy protects keys, so it may hold sessions or jobs");
    }
    const int64_t keys = base::wholeNumber(*size).value_or(0);
    if (keys == 0) {
        return base::fail("the cache was empty: set spec.load.path to a page that uses it");
    }
    if (const auto flushed = askRedis(connection, "FLUSHDB", "ASYNC"); !flushed) {
        return std::unexpected(flushed.error());
    }
    return keys;
}

}  // namespace

base::Result<int64_t> flushCache(const std::string& host, const std::string& port,
                                 const std::string& password) {
    std::signal(SIGPIPE, SIG_IGN);  // hiredis writes to connections that the server has closed
    constexpr timeval kTimeout{.tv_sec = 5, .tv_usec = 0};
    // Retry for a while, because a NetworkPolicy may admit a new pod only after some seconds.
    const auto giveUp = std::chrono::steady_clock::now() + std::chrono::seconds(15);
    while (std::chrono::steady_clock::now() < giveUp) {
        const std::unique_ptr<redisContext, void (*)(redisContext*)> connection(
            redisConnectWithTimeout(host.c_str(), base::wholeNumber<int>(port).value_or(0),
                                    kTimeout),
            redisFree);
        if (connection && connection->err == 0) {
            redisSetTimeout(connection.get(), kTimeout);
            return flushOver(connection.get(), password);
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
    }
    return base::fail("cannot connect to " + host + ":" + port);
}

}  // namespace chaos::ledger
