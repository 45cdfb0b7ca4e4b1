// A `kubectl port-forward` from 127.0.0.1 to a pod, which is open as long as this object exists.
// Only the thread that opened the tunnel may use it, and that thread has to outlive it.
#pragma once

#include <memory>
#include <stop_token>
#include <string>

#include "cli/common/target.h"

namespace cli {

class Tunnel {
  public:
    // Opens the tunnel and blocks until kubectl listens. A `localPort` of 0 picks a free port.
    static base::Result<Tunnel> open(const Kubectl& kubectl, const Endpoint& to, int localPort,
                                     const std::stop_token& stop = {});

    int port() const { return port_; }
    // Whether kubectl still runs. It also drains kubectl's output, so call it regularly on a busy
    // tunnel.
    bool isOpen();

  private:
    std::unique_ptr<Child> child_;
    int port_ = 0;
};

}  // namespace cli
