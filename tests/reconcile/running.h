// Runs the whole operator, with its threads, watches and queue, against the in-memory API server
// for the lifetime of a Running object.
#pragma once

#include <gtest/gtest.h>

#include <future>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "apiserver/server.h"
#include "reconcile/operator.h"

namespace test {

class Running {
  public:
    explicit Running(std::shared_ptr<ApiServer> server, std::vector<std::string> namespaces = {},
                     reconcile::ExposureSettings settings = {})
        : manager(options(std::move(server))),
          parts(manager, {.namespaces = std::move(namespaces), .exposure = std::move(settings)}) {
        exit_ = std::async(std::launch::async, [this] { return manager.run(); });
    }
    ~Running() {
        manager.shutdown();
        EXPECT_EQ(exit_.get(), 0);
    }
    Running(const Running&) = delete;
    Running& operator=(const Running&) = delete;

    runtime::Manager manager;
    reconcile::Operator parts;

  private:
    static runtime::ManagerOptions options(std::shared_ptr<ApiServer> server) {
        runtime::ManagerOptions out;
        out.name = "scalableapp-operator";
        out.leaderElection = false;
        out.listenAddress = "127.0.0.1";
        out.listenPort = 0;
        out.transport = std::move(server);
        return out;
    }
    std::future<int> exit_;
};

}  // namespace test
