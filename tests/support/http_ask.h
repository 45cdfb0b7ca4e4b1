// Sends one plain HTTP request and returns the whole response.
//
// Each request uses a new connection in the calling thread's network namespace. The call blocks
// until the response is complete, or until 20 s pass without a byte.
#pragma once

#include <netinet/in.h>

#include <string>
#include <utility>

namespace support {

struct Address {
    Address(int at) : port(at) {}  // NOLINT(google-explicit-constructor): on loopback
    Address(std::string of, int at) : host(std::move(of)), port(at) {}

    std::string host = "127.0.0.1";  // an IPv4 address
    int port;
};

sockaddr_in socketAddress(const Address& address);

struct Ask {
    std::string method = "GET";
    std::string path = "/";
    std::string from = "";     // The source address. If empty, the system chooses.
    std::string headers = "";  // Whole header lines, each with its line ending.
};

struct Answer {
    int status = 0;  // 0 if no response came.
    std::string head;
    std::string body;

    std::string header(const std::string& name) const;
};

Answer ask(const Address& address, const Ask& what);
// Like ask(), but connects to the Unix socket at `path`.
Answer askLocal(const std::string& path, const Ask& what);

}  // namespace support
