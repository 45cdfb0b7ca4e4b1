// A GET on loopback whose client can give up: the destructor closes the connection.
#pragma once

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <string>

#include "support/http_ask.h"

namespace plan_test {

class OpenRequest {
  public:
    OpenRequest(int port, const std::string& headers)
        : socket_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        const auto address = support::socketAddress(port);
        EXPECT_EQ(connect(socket_, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
        const auto text = "GET / HTTP/1.1\r\nHost: shop\r\n" + headers + "\r\n";
        EXPECT_EQ(send(socket_, text.data(), text.size(), MSG_NOSIGNAL), std::ssize(text));
    }
    ~OpenRequest() { close(socket_); }
    OpenRequest(const OpenRequest&) = delete;
    OpenRequest& operator=(const OpenRequest&) = delete;

    // Never blocks. The status is 0 until the headers have arrived.
    support::Answer answer() const {
        std::array<char, 4096> bytes{};
        const auto size = recv(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_PEEK);
        const std::string text(bytes.data(), size > 0 ? static_cast<size_t>(size) : 0);
        const auto end = text.find("\r\n\r\n");
        if (end == std::string::npos) {
            return {};
        }
        return {.status = std::stoi(text.substr(9, 3)), .head = text.substr(0, end), .body = ""};
    }

  private:
    int socket_;
};

}  // namespace plan_test
