// Runs a real nginx on loopback with a rendered configuration of the edge tier. Only its ports, its
// folders and the port of the origin `web` differ from production. get() is thread-safe.
#pragma once

#include <memory>
#include <string>

#include "e2e/support/process.h"
#include "plan/balancer.h"
#include "plan/cdn/nginx.h"

namespace plan_test {

// Returns the path of nginx, or an empty string if it is not installed.
std::string nginxBinary();

// Returns the complaints of `nginx -t` about the model's configuration; empty if there are none.
std::string nginxRefuses(const plan::NginxModel& model);

class EdgeProcess {
  public:
    enum class Connections { Few, AsDeployed };
    // Starts nginx, without a DNS server, and waits until it listens. `Few` lowers the number of
    // connections to fit the limits of any machine.
    EdgeProcess(const plan::NginxModel& model, int webPort,
                Connections connections = Connections::Few);
    ~EdgeProcess();
    EdgeProcess(const EdgeProcess&) = delete;
    EdgeProcess& operator=(const EdgeProcess&) = delete;

    Answer get(const std::string& path, const std::string& headers = "",
               const std::string& method = "GET") const;
    Answer admin(const std::string& path) const;
    // Sets the cache epoch as a kubelet updates a volume: first a new folder, then the symlink.
    void epoch(const std::string& value);
    // Marks the edge as leaving, which is the first step of its preStop hook.
    void leave() const;
    int port() const { return port_; }
    // Returns the peak memory of all nginx workers together.
    double mostMiB() const;
    std::string log() const;
    // Returns the value of one of the counters under /tally/.
    int64_t tally(const std::string& name) const;

  private:
    std::string folder_;
    OwnPort port_;
    OwnPort adminPort_;
    int epochs_ = 0;
    std::unique_ptr<e2e::Background> process_;
};

}  // namespace plan_test
