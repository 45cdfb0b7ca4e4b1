// An open-loop HTTP load. Requests start when they are due, whether or not earlier ones were
// answered, so that a stalled service cannot slow the client down and hide its outage.
//
// Every fifth request uses a new connection, like a new visitor. The others share 16 keep-alive
// connections, like returning visitors or a proxy. If the server closes a keep-alive connection
// before the first byte of a response, the request is resent once, as browsers do, with its
// original start time and deadline. A POST or PATCH must not be sent twice, so it always gets a new
// connection. Interim responses (1xx) are skipped.
//
// The host name is resolved before the first request and then every second in the background, so
// DNS adds no latency. The last good result stays in use; without one, requests fail as Resolve.
// Several addresses are used in turn, and the next is tried if one refuses. Bodies are read and
// discarded, so memory is bounded by rate × timeout.
//
// A local port whose connection got no response is not reused for five minutes. The node's
// connection tracking would send the next connection from that port to the same lost pod, long
// after the pod has left the Service, whereas a real new visitor has an address of its own.
//
// The load runs on one thread. Only stop() may be called from another.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/clock.h"
#include "chaos/probe/exchange.h"
#include "chaos/probe/headers.h"
#include "chaos/probe/journeys.h"
#include "chaos/probe/recorder.h"

namespace chaos::probe {

struct LoadOptions {
    std::string host = "localhost";
    uint16_t port = 80;
    std::string path = "/";
    Headers headers{};  // these replace the default Host and User-Agent
    int requestsPerSecond = 100;
    // the interval at which the rate rises by `requestsPerSecond`; 0 for never
    int64_t stepSeconds = 0;
    std::chrono::milliseconds timeout{2000};
    std::chrono::milliseconds duration{60000};
    int newConnectionEvery = 5;
    size_t keptConnections = 16;
    Exchange exchange{};
    std::vector<Script> journeys{};  // if set, these request sequences replace the single request
};

class Load {
  public:
    // `recorder` and `clock` must outlive the load.
    Load(LoadOptions options, Recorder& recorder, const base::Clock& clock);
    ~Load();
    Load(const Load&) = delete;
    Load& operator=(const Load&) = delete;

    // Sends the load until the duration is over or stop() is called, and then waits for open
    // requests. `onStart` is called first, with the wall time from which the recorder counts.
    void run(const std::function<void(base::WallTime)>& onStart = {});
    void stop();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace chaos::probe
