// A `kubectl port-forward` from a port on 127.0.0.1 to one of a pod, open as long as this object.
//
//   auto tunnel = cli::Tunnel::open(kubectl, {"shop-pg-0", 5432}, 0);
//   connectTo("127.0.0.1", tunnel->port());
//
// Thread safety: the thread that opened it, which has to outlive it.
#pragma once

#include <memory>
#include <stop_token>
#include <string>

#include "cli/common/target.h"

namespace cli {

class Tunnel {
  public:
    // `localPort` 0: any free one. Blocks until kubectl listens. Error: what kubectl said.
    static base::Result<Tunnel> open(const Kubectl& kubectl, const Endpoint& to, int localPort,
                                     const std::stop_token& stop = {});

    int port() const { return port_; }
    // Must be called regularly on a tunnel with many connections: it empties kubectl's output.
    bool isOpen();

  private:
    std::unique_ptr<Child> child_;
    int port_ = 0;
};

}  // namespace cli
