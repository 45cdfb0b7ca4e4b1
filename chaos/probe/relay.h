// The TCP relay between the copy of a web pod and one of its dependencies.
//
//   Relay relay({.routes = {{"127.77.0.1", "shop-pg-rw.ns.svc", 5432}}, .token = runUid});
//   if (auto listening = relay.listen(); listening) { relay.run(); }
//
// It passes bytes unchanged, and so TLS too, until a client of its control port sends the line of
// orderLine(). That disturbance ends when the client disconnects or its time is over, so nothing can
// leave it behind. Meanwhile the client receives the lines of a probe's log (samples.h), with the
// number of connections that were disturbed.
// Thread safety: stop() from any thread; the rest from one.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/result.h"

namespace chaos::probe {

inline constexpr uint16_t kRelayControlPort = 18474;

struct RelayRoute {
    std::string listenAddress;
    std::string host;
    uint16_t port = 0;  // the same at both ends
};

struct RelayOptions {
    std::vector<RelayRoute> routes;
    std::string token;  // that an order has to name
    uint16_t controlPort = kRelayControlPort;
};

struct RelayOrder {
    std::string token;
    std::string effect;  // Delay, Silence or Reset
    int64_t delayMilliseconds = 0;
    int64_t durationSeconds = 0;
};
std::string orderLine(const RelayOrder& order);

class Relay {
  public:
    explicit Relay(RelayOptions options);
    ~Relay();
    Relay(const Relay&) = delete;
    Relay& operator=(const Relay&) = delete;

    base::Status listen();
    void run();  // blocks until stop()
    void stop();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace chaos::probe
