#include "chaos/ledger/flush.h"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <thread>
#include <vector>

namespace chaos::ledger {
namespace {

// Returns a connected socket, or -1 if no address of the host accepts the connection.
int dialRedis(const std::string& host, const std::string& port) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* all = nullptr;
    if (getaddrinfo(host.c_str(), port.c_str(), &hints, &all) != 0) {
        return -1;
    }
    int out = -1;
    for (const auto* one = all; one != nullptr && out < 0; one = one->ai_next) {
        out = ::socket(one->ai_family, SOCK_STREAM, 0);
        const timeval timeout{5, 0};
        setsockopt(out, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
        setsockopt(out, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
        if (out >= 0 && ::connect(out, one->ai_addr, one->ai_addrlen) != 0) {
            ::close(out);
            out = -1;
        }
    }
    freeaddrinfo(all);
    return out;
}

// Sends a Redis command and returns its reply, which must be a status, a number or one string.
base::Result<std::string> askRedis(int connection, const std::vector<std::string>& words) {
    std::string request = "*" + std::to_string(words.size()) + "\r\n";
    for (const auto& word : words) {
        request += "$" + std::to_string(word.size()) + "\r\n" + word + "\r\n";
    }
    const bool sent =
        ::send(connection, request.data(), request.size(), MSG_NOSIGNAL) == std::ssize(request);
    std::string reply;
    for (char c = 0; sent && ::recv(connection, &c, 1, 0) == 1;) {
        reply += c;
        const auto head = reply.find("\r\n");
        if (head == std::string::npos) {
            continue;
        }
        if (reply[0] == '-') {  // report only the error code, as the text may repeat arguments
            return base::fail("Redis refused " + words[0] + ": " +
                              reply.substr(1, reply.find_first_of(" \r") - 1));
        }
        if (reply[0] != '$') {
            return reply.substr(1, head - 1);
        }
        if (reply.size() >= head + 4 + std::strtoul(reply.c_str() + 1, nullptr, 10)) {
            return reply.substr(head + 2);
        }
    }
    return base::fail("Redis did not answer " + words[0]);
}

base::Result<int64_t> flushOver(int connection, const std::string& password) {
    const auto login = askRedis(connection, {"AUTH", password});
    const auto memory = login ? askRedis(connection, {"INFO", "memory"}) : login;
    const auto size = memory ? askRedis(connection, {"DBSIZE"}) : memory;
    if (!size) {
        return base::failWith(size.error());
    }
    if (!memory->contains("maxmemory_policy:allkeys-")) {
        return base::fail(
            "the server's maxmemory-policy protects keys, so it may hold sessions or jobs");
    }
    const int64_t keys = std::strtoll(size->c_str(), nullptr, 10);
    if (keys == 0) {
        return base::fail("the cache was empty: set spec.load.path to a page that uses it");
    }
    if (const auto flushed = askRedis(connection, {"FLUSHDB", "ASYNC"}); !flushed) {
        return base::failWith(flushed.error());
    }
    return keys;
}

}  // namespace

base::Result<int64_t> flushCache(const std::string& host, const std::string& port,
                                 const std::string& password) {
    // A NetworkPolicy may admit a new pod only after some seconds.
    const auto giveUp = std::chrono::steady_clock::now() + std::chrono::seconds(15);
    while (std::chrono::steady_clock::now() < giveUp) {
        if (const int connection = dialRedis(host, port); connection >= 0) {
            auto out = flushOver(connection, password);
            ::close(connection);
            return out;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
    }
    return base::fail("cannot connect to " + host + ":" + port);
}

}  // namespace chaos::ledger
