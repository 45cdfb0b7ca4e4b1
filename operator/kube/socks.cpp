#include "kube/socks.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <string_view>

#include "kube/answer.h"
#include "kube/server_url.h"

namespace kube {
namespace {

class SocksHandshake {
  public:
    SocksHandshake(Connection& connection, const Limits& limits)
        : connection_(connection), limits_(limits) {}

    // Negotiates the authentication method and logs in. `login` is "user:password" or empty.
    ApiResult<void> greet(const std::string& login) {
        const std::string methods = login.empty() ? std::string{kOpen} : std::string{kOpen, kLogin};
        auto chosen = exchange(kVersion + counted(methods), 2);
        if (!chosen) {
            return std::unexpected(chosen.error());
        }
        if ((*chosen)[0] != kVersion) {
            return refusal("it does not speak SOCKS 5");
        }
        if ((*chosen)[1] == kOpen) {
            return {};
        }
        if ((*chosen)[1] != kLogin || login.empty()) {
            return refusal("it requires authentication: use socks5://USER:PASSWORD@HOST:PORT");
        }
        return logIn(login);
    }

    ApiResult<void> connect(const std::string& host, int port) {
        if (host.size() > kLongestField) {
            return refusal("the server's name is longer than 255 bytes");
        }
        const std::string request = std::string{kVersion, kConnect, 0} + addressOf(host) +
                                    static_cast<char>(port / 256) + static_cast<char>(port % 256);
        auto head = exchange(request, 4);
        if (!head) {
            return std::unexpected(head.error());
        }
        if ((*head)[1] != 0) {
            return refusal("no tunnel to " + host + ":" + std::to_string(port) + ": " +
                           reasonOf(static_cast<unsigned char>((*head)[1])));
        }
        return skipBoundAddress((*head)[3]);
    }

  private:
    static constexpr char kVersion = 5;
    static constexpr char kOpen = 0;
    static constexpr char kLogin = 2;
    static constexpr char kLoginVersion = 1;
    static constexpr char kConnect = 1;
    static constexpr char kIpv4 = 1;
    static constexpr char kName = 3;
    static constexpr char kIpv6 = 4;
    static constexpr size_t kLongestField = 255;

    static std::string counted(const std::string& field) {
        return static_cast<char>(field.size()) + field;
    }

    static std::string addressOf(const std::string& host) {
        std::array<char, 16> bytes{};
        if (inet_pton(AF_INET, host.c_str(), bytes.data()) == 1) {
            return kIpv4 + std::string(bytes.data(), 4);
        }
        if (inet_pton(AF_INET6, host.c_str(), bytes.data()) == 1) {
            return kIpv6 + std::string(bytes.data(), bytes.size());
        }
        return kName + counted(host);
    }

    static std::string reasonOf(size_t code) {
        constexpr std::array kReasons{"general failure",     "not allowed by its rules",
                                      "network unreachable", "host unreachable",
                                      "connection refused",  "TTL expired"};
        return code <= kReasons.size() ? kReasons.at(code - 1) : "reply " + std::to_string(code);
    }

    static ApiResult<void> refusal(const std::string& why) {
        return std::unexpected(noAnswer(ErrorKind::Unreachable, why));
    }

    ApiResult<void> logIn(const std::string& login) {
        const size_t colon = std::min(login.find(':'), login.size());
        const std::string user = login.substr(0, colon);
        const std::string password = login.substr(std::min(colon + 1, login.size()));
        if (std::max(user.size(), password.size()) > kLongestField) {
            return refusal("the user or the password is longer than 255 bytes");
        }
        auto answer = exchange(kLoginVersion + counted(user) + counted(password), 2);
        if (!answer) {
            return std::unexpected(answer.error());
        }
        return (*answer)[1] == 0 ? ApiResult<void>() : refusal("wrong user or password");
    }

    ApiResult<void> skipBoundAddress(char type) {
        size_t size = type == kIpv6 ? 16 : 4;
        if (type == kName) {
            auto length = exchange("", 1);
            if (!length) {
                return std::unexpected(length.error());
            }
            size = static_cast<unsigned char>(length->front());
        }
        auto withPort = exchange("", size + 2);
        return withPort ? ApiResult<void>() : std::unexpected(withPort.error());
    }

    // Sends `request` and reads exactly `expected` bytes. It must not read more, because the bytes
    // after the proxy's handshake belong to the API server's connection.
    ApiResult<std::string> exchange(std::string_view request, size_t expected) {
        while (!request.empty() && connection_.state() == Connection::State::Good) {
            request.remove_prefix(connection_.write(request.data(), request.size(), limits_));
        }
        std::string out(expected, '\0');
        for (size_t done = 0; done < expected;) {
            const size_t read = connection_.read(out.data() + done, expected - done, limits_);
            if (read == 0) {
                return std::unexpected(connection_.failure());
            }
            done += read;
        }
        return out;
    }

    Connection& connection_;
    const Limits& limits_;
};

}  // namespace

ApiResult<void> openSocksTunnel(Connection& connection, const std::string& proxy,
                                const std::string& server, const Limits& limits) {
    SocksHandshake handshake(connection, limits);
    auto greeted = handshake.greet(userOf(proxy));
    return greeted ? handshake.connect(hostOf(server), portOf(server)) : greeted;
}

}  // namespace kube
