// A TLS stub server in a separate process, so that its memory and CPU use are not attributed to the
// transport under test. Start it before any thread. It ends with this object or the test process.
#pragma once

#include <sys/types.h>

#include <memory>

#include "kube/config.h"
#include "support/http_stub.h"

namespace kube_test {

class Served {
  public:
    // Starts the server. Returns null if the process cannot be created.
    static std::unique_ptr<Served> start(const support::HttpStub::Handler& handler);
    ~Served();
    Served(const Served&) = delete;
    Served& operator=(const Served&) = delete;

    kube::ClusterConfig config(kube::TransportKind transport) const;

  private:
    Served(pid_t process, int port, std::string authority);

    const pid_t process_;
    const int port_;
    const std::string authority_;
};

}  // namespace kube_test
