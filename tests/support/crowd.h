// A closed-loop load generator. Each client keeps one connection and sends its next request as soon
// as the last is answered. All connections use the calling thread and its network namespace.
// crowd() blocks until all requests are answered, for at most a minute.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "support/http_ask.h"

namespace support {

struct Crowd {
    std::vector<Address> to;  // Clients are spread over these servers in turn, as by a Service.
    std::vector<std::string> from = {};  // Source addresses, used in turn; any if empty.
    std::string path = "/";
    int clients = 1;
    int64_t requests = 1;  // The total for all clients.
    // Called once every client has sent its first request.
    std::function<void()> allAsked = nullptr;
};

struct Met {
    int64_t ok = 0;      // The responses with status 200.
    int64_t failed = 0;  // Other responses, broken connections and timeouts.
    double seconds = 0;
    std::vector<double> milliseconds = {};       // The latency of every response.
    std::map<int, int64_t> statuses = {};        // The number of responses by status.
    std::map<std::string, int64_t> bodies = {};  // The number of 200 responses by body.
    std::vector<std::string> last = {};          // The body of each client's last 200 response.

    double perSecond() const { return static_cast<double>(ok) / seconds; }
    double percentile(double share) const;
    double p50() const { return percentile(0.5); }
    void add(const Met& more);
};

Met crowd(const Crowd& what);

// Raises the open file limit of this process and its children to the maximum, and returns it.
int64_t raiseOpenFiles();

}  // namespace support
