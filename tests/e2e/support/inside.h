// A fixture that sends requests from a node of the local cluster straight to pod and Service
// addresses, many at once and from many source addresses. Tests thus see what a visitor sees, with
// neither kubectl nor the API server in between. It needs root, and skips on other clusters.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "e2e/support/cluster.h"
#include "support/crowd.h"

namespace e2e {

class InsideTest : public ClusterTest {
  protected:
    void SetUp() override;
    void TearDown() override;

    struct Pod {
        std::string name;
        std::string address;
        support::Address at(int port) const { return {address, port}; }
    };
    // Returns the ready, non-terminating pods of a tier of "shop", sorted by name.
    std::vector<Pod> pods(const std::string& tier = "web") const;
    support::Address service(const std::string& name) const;
    // Waits until every balancer knows `count` web pods through DNS and none only as a new pod. A
    // new pod is served through a separate server entry until DNS lists it, and then moves.
    [[nodiscard]] testing::AssertionResult allKnownByName(size_t count) const;

    support::Met crowd(const support::Crowd& what) const;
    support::Answer ask(const support::Address& address, const support::Ask& what = {}) const;
    // Adds `count` source addresses to the node and returns them. They are removed after the test.
    std::vector<std::string> addresses(int count);

    // Extends the spec.web fields in `web` so that the pods accept trouble().
    static std::string withTroubleAllowed(const std::string& web);
    // Makes the pod misbehave from now on as `what` says, such as "errors=60&delay=200".
    void trouble(const Pod& pod, const std::string& what) const;
    void troubleAll(const std::string& what) const;
    struct Counts {
        int64_t requests = 0;
        int64_t mostAtOnce = 0;  // The peak concurrency of any one pod since the last call.
    };
    Counts counts() const;

  private:
    void inside(const std::function<void()>& what) const;

    std::string netns_;
    std::vector<std::string> added_;
};

}  // namespace e2e
