// The fixture and helpers of the transport tests. Suites derived from TransportTest check the
// contract of kube/transport.h, and EVERY_TRANSPORT runs them against each implementation.
#pragma once

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "kube/transport.h"
#include "support/http_stub.h"

namespace kube_test {

using support::Gate;
using support::HttpStub;
using support::StubReply;
using support::StubRequest;

inline kube::ClusterConfig configFor(const HttpStub& server) {
    kube::ClusterConfig config;
    config.server = server.url();
    return config;
}

class TransportTest : public testing::TestWithParam<kube::TransportKind> {
  protected:
    static std::shared_ptr<kube::Transport> make(kube::ClusterConfig config) {
        config.transport = GetParam();
        return kube::makeTransport(config);
    }
    static std::shared_ptr<kube::Transport> to(const HttpStub& server) {
        return make(configFor(server));
    }
    static bool overBeast() { return GetParam() == kube::TransportKind::Beast; }
};

#define EVERY_TRANSPORT(suite)                                                                  \
    INSTANTIATE_TEST_SUITE_P(                                                                   \
        Over, suite, testing::Values(kube::TransportKind::Cpprest, kube::TransportKind::Beast), \
        [](const auto& one) {                                                                   \
            return one.param == kube::TransportKind::Beast ? "Beast" : "Cpprest";               \
        })

inline kube::HttpRequest get(const std::string& target) {
    kube::HttpRequest request;
    request.target = target;
    return request;
}

inline kube::HttpRequest write(const std::string& method, const std::string& target,
                               const std::string& body) {
    kube::HttpRequest request;
    request.method = method;
    request.target = target;
    request.contentType = "application/json";
    request.body = body;
    return request;
}

// Returns the seconds of silence after which TCP keepalive drops the connection; 0 means never.
inline int keepaliveSeconds(int fd) {
    auto option = [fd](int level, int name) {
        int value = 0;
        socklen_t size = sizeof value;
        return ::getsockopt(fd, level, name, &value, &size) == 0 ? value : 0;
    };
    return option(SOL_SOCKET, SO_KEEPALIVE) *
           (option(IPPROTO_TCP, TCP_KEEPIDLE) +
            option(IPPROTO_TCP, TCP_KEEPINTVL) * option(IPPROTO_TCP, TCP_KEEPCNT));
}

// Counts this process's connections to `port` that detect a dead peer after 35 s.
inline int keptAlive(int port) {
    int found = 0;
    for (const auto& entry : std::filesystem::directory_iterator("/proc/self/fd")) {
        const int fd = std::stoi(entry.path().filename());
        sockaddr_in peer{};
        socklen_t size = sizeof peer;
        if (::getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) == 0 &&
            ntohs(peer.sin_port) == port && keepaliveSeconds(fd) == 35) {
            ++found;
        }
    }
    return found;
}

// The lines that a watch received, and how it ended.
struct Watched {
    std::vector<std::string> lines;
    kube::ApiResult<void> end;
};

inline Watched watch(kube::Transport& transport, const kube::HttpRequest& request,
                     std::stop_token stop = {}) {
    Watched out;
    out.end = transport.stream(
        request, [&](std::string_view line) { out.lines.emplace_back(line); }, stop);
    return out;
}

}  // namespace kube_test
