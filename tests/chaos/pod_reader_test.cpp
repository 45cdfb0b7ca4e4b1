// When a run lists the pods of a large application, and when it follows a watch.
#include "chaos/controller/pod_reader.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

#include "api/labels.h"
#include "apiserver/server.h"
#include "chaos/model/kinds.h"
#include "support/fake_clock.h"

namespace pod_reader_test {
namespace {

using namespace std::chrono_literals;

constexpr size_t kManyPods = chaos::kFewestWatchedPods + 1;

class ChaosPodReader : public testing::Test {
  protected:
    void SetUp() override {
        run_.namespace_ = "ns";
        run_.spec.app = "shop";
        run_.status.phase = chaos::run::Phase::Observing;
        for (size_t i = 0; i < kManyPods; ++i) {
            addPod("web-" + std::to_string(i));
        }
        ASSERT_EQ(podsRead(), kManyPods);
        ASSERT_TRUE(server_->waitFor([&] { return server_->openWatches() == 1; }));
    }

    void addPod(const std::string& name) {
        server_->put(
            chaos::kPods,
            {{"metadata",
              {{"namespace", "ns"}, {"name", name}, {"labels", {{api::kAppLabel, "shop"}}}}}});
    }
    size_t podsRead() { return reader_.read(run_, {}).value().size(); }
    bool comesToRead(size_t pods) {
        for (int i = 0; i < 3000 && podsRead() != pods; ++i) {
            std::this_thread::sleep_for(10ms);
        }
        return podsRead() == pods;
    }
    int64_t requests(bool watches) const {
        return std::ranges::count(server_->requests(), watches, &test::ApiServer::Request::watch);
    }

    test::FakeClock clock_;
    // Its own clock stands still, so only the test ends a watch.
    std::shared_ptr<test::ApiServer> server_ = std::make_shared<test::ApiServer>();
    kube::Client client_{server_, {}};
    chaos::PodReader reader_{client_, clock_};
    chaos::run::Run run_;
};

TEST_F(ChaosPodReader, SeesEveryChangeWithOneList) {
    for (int round = 1; round <= 3; ++round) {
        addPod("new");
        ASSERT_TRUE(comesToRead(kManyPods + 1));
        clock_.advance(1s);
        server_->cutWatches();
        ASSERT_TRUE(server_->waitFor([&] { return requests(true) > round; }));
        server_->drop(chaos::kPods, {"ns", "new"});
        ASSERT_TRUE(comesToRead(kManyPods));
    }
    EXPECT_EQ(requests(false), 1);
}

TEST_F(ChaosPodReader, ListsWhenTheWatchIsStuck) {
    server_->mute(true);
    addPod("new");
    clock_.advance(1600ms);
    EXPECT_EQ(podsRead(), kManyPods + 1);
}

TEST_F(ChaosPodReader, ListsWhenTheWatchFails) {
    server_->mute(true);
    addPod("new");
    server_->say("pods", R"({"type":"ERROR","object":{"kind":"Status","code":410}})");
    EXPECT_TRUE(comesToRead(kManyPods + 1));
}

TEST_F(ChaosPodReader, ListsWhileTheRunActs) {
    server_->mute(true);
    addPod("new");
    run_.status.phase = chaos::run::Phase::Reverting;
    EXPECT_EQ(podsRead(), kManyPods + 1);
    EXPECT_EQ(server_->openWatches(), 0U);
}

}  // namespace
}  // namespace pod_reader_test
