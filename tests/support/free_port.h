// A loopback port for a server that a test starts later, or restarts.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cstdint>
#include <stdexcept>
#include <string>

namespace support {

inline bool isBindable(uint16_t port) {
    const int probe = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const bool bound = bind(probe, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
    close(probe);
    return bound;
}

// An abstract Unix socket is the lock, because the kernel releases it when the test ends.
inline bool reservePort(uint16_t port) {
    const int lock = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    sockaddr_un name{};
    name.sun_family = AF_UNIX;
    const std::string text = "scalableapp-test-port-" + std::to_string(port);
    text.copy(name.sun_path + 1, text.size());
    if (bind(lock, reinterpret_cast<sockaddr*>(&name), sizeof name) != 0) {
        close(lock);
        return false;
    }
    return true;
}

// The port is below the ephemeral range, so the kernel gives it to no other socket before the
// server binds it. No other test gets it while this process runs.
inline uint16_t freePort() {
    constexpr int kFirst = 20000;
    constexpr int kCount = 10000;
    for (int tried = 0; tried < kCount; ++tried) {
        const auto port = static_cast<uint16_t>(kFirst + (getpid() + tried) % kCount);
        if (reservePort(port) && isBindable(port)) {
            return port;
        }
    }
    throw std::runtime_error("no loopback port from 20000 to 29999 is free");
}

}  // namespace support
