// DNS resolution with a deadline. The system's lookup cannot be interrupted, and may take half a
// minute when a name server is down.
//
// Each name is resolved on one background thread that all callers share. The thread finishes by
// itself if they give up. A numeric address is returned immediately. Thread-safe.
#pragma once

#include <sys/socket.h>

#include <chrono>
#include <stop_token>
#include <string>
#include <vector>

#include "kube/errors.h"

namespace kube {

struct Address {
    sockaddr_storage storage{};
    socklen_t size = 0;

    const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&storage); }
    int family() const { return storage.ss_family; }
};

// Returns one or more addresses, in the order to try them. Fails with Timeout at `until`, Cancelled
// on a stop, or Unreachable with the system's reason.
ApiResult<std::vector<Address>> resolve(const std::string& host, int port,
                                        std::chrono::steady_clock::time_point until,
                                        const std::stop_token& stop);

}  // namespace kube
