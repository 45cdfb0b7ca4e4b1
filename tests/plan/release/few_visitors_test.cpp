// The planner judges a release by the reports of two real HAProxy processes, which a few steady
// clients use in turn. The planner's clock is injected.
//
// HAProxy's lots are random. A broken release escapes only if 29 draws in a row give it none of
// four clients, which has a chance below 1e-14.
#include <gmock/gmock.h>

#include <array>
#include <atomic>
#include <ctime>
#include <iostream>
#include <memory>
#include <thread>

#include "plan/balancer.h"
#include "plan/release/canary_cluster.h"
#include "plan/release/open_request.h"

namespace few_visitors_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;

constexpr int kHangs = 0;

struct Audience {
    const char* name;
    size_t clients;
    const char* accept;
};

std::ostream& operator<<(std::ostream& out, const Audience& audience) {
    return out << audience.name;
}

struct SteadyClient {
    std::string cookie;
    std::unique_ptr<OpenRequest> open;
    base::WallTime givesUpAt;
};

class FewVisitorsInHaproxy : public CanaryCluster, public testing::WithParamInterface<Audience> {
  protected:
    void SetUp() override {
        if (haproxyBinary().empty()) {
            GTEST_SKIP() << "haproxy is not installed (tests/setup/install test)";
        }
        plan::HaproxyModel model{.app = "shop", .pools = {{.name = "web", .service = "web.ns"}}};
        model.canary = plan::HaproxyCanary{.pool = {.name = "canary", .service = "canary.ns"}};
        for (auto& balancer : balancers_) {
            balancer = std::make_unique<Balancer>(model, PodsByPool{{"web", {&oldPod_}}});
            balancer->tell("canary 127.0.0.1 " + std::to_string(newPod_.port()) + " " +
                           std::to_string(std::time(nullptr)) + "\n");
        }
        begin(R"({"image":"shop:1","canary":{"seconds":30,"slowMilliseconds":1}})", "{}");
        // Ahead of HAProxy's clock, so that neither a share nor the warm-up ends there.
        cluster_.seen.now =
            std::max<base::WallTime>(cluster_.seen.now, std::chrono::system_clock::now() + 24h);
    }

    // Returns the step and the reason of the decision.
    std::string judge(int statusOfRelease) {
        status_ = statusOfRelease;
        test();
        std::vector<SteadyClient> clients(GetParam().clients);
        auto elapsed = 0s;
        for (; recordedStep() == "Testing" && elapsed < 150s && !HasFailure(); elapsed += 5s) {
            awaitShare();
            for (auto& client : clients) {
                browse(client);
            }
            cluster_.pass(5s);
            step();
        }
        std::cout << GetParam() << ": " << failed_ << " of " << sent_ << " requests failed in "
                  << elapsed.count() << " s; " << said("message") << "\n";
        return recordedStep() + " " + said("reason");
    }

    std::string reportOfBalancer(size_t index) override {
        awaitShare();
        return balancers_.at(index)->admin("/release").body;
    }

    int failed_ = 0;

  private:
    void awaitShare() {
        const auto record = *cluster_.app.status.canary;
        for (const auto& balancer : balancers_) {
            balancer->share(share());
        }
        for (const auto& balancer : balancers_) {
            EXPECT_TRUE(soon([&] {
                const auto report = plan::shareReportIn({200, balancer->admin("/release").body});
                return report && report->servers == 1 && report->draw == record.draw();
            })) << balancer->log();
        }
    }

    // One request a second for five seconds. A client waits ten seconds for a response.
    void browse(SteadyClient& client) {
        if (client.open && cluster_.seen.now >= client.givesUpAt) {
            std::this_thread::sleep_for(3ms);  // HAProxy's own clock decides what is slow
            client.open.reset();
        }
        for (int i = 0; i < 5 && !client.open; ++i) {
            const int hung = hung_;
            client.open = std::make_unique<OpenRequest>(
                balancers_.at(sent_++ % 2)->port(),
                std::string("Accept: ") + GetParam().accept + "\r\n" + client.cookie);
            client.givesUpAt = cluster_.seen.now + 10s;
            ASSERT_TRUE(soon([&] { return client.open->answer().status != 0 || hung_ > hung; }));
            const auto answer = client.open->answer();
            failed_ += answer.status == 200 ? 0 : 1;
            if (const auto at = answer.head.find("scalableapp-canary="); at != std::string::npos) {
                client.cookie =
                    "Cookie: " + answer.head.substr(at, answer.head.find(';', at) - at) + "\r\n";
            }
            if (answer.status != 0) {
                client.open.reset();
            }
        }
    }

    void serveNewRelease(const support::StubRequest& request, support::StubReply& reply) {
        if (const int status = request.target == "/healthz" ? 200 : status_.load();
            status != kHangs) {
            reply.send(status, "new");
            return;
        }
        ++hung_;
        while (!reply.awaitPeerGone()) {
        }
    }

    size_t sent_ = 0;
    std::atomic<int> status_ = 200;
    std::atomic<int> hung_ = 0;
    Pod oldPod_{"old"};
    support::HttpStub newPod_{
        [this](const auto& request, auto& reply) { serveNewRelease(request, reply); }};
    std::array<std::unique_ptr<Balancer>, 2> balancers_;
};

INSTANTIATE_TEST_SUITE_P(With, FewVisitorsInHaproxy,
                         testing::Values(Audience{"FourBrowsers", 4, "text/html"},
                                         Audience{"TwelveBrowsers", 12, "text/html"},
                                         Audience{"FourJsonClients", 4, "application/json"}),
                         testing::PrintToStringParamName());

TEST_P(FewVisitorsInHaproxy, AReleaseThatAnswers500IsWithdrawn) {
    EXPECT_EQ(judge(500), "Withdrawing VisitorsFailed");
    // Eight failures decide, and a draw costs each client at most one.
    EXPECT_LE(failed_, 7 + static_cast<int>(GetParam().clients));
}

TEST_P(FewVisitorsInHaproxy, AReleaseThatHangsIsWithdrawn) {
    EXPECT_EQ(judge(kHangs), "Withdrawing VisitorsFailed");
}

TEST_P(FewVisitorsInHaproxy, AGoodReleaseIsPromotedOnceItHasHadAVisitor) {
    EXPECT_EQ(judge(200), "Promoting PromotedOnLittleEvidence");
    EXPECT_GT(base::intAt(cluster_.last.status, "/canary/new/visitors"), 0);
    EXPECT_EQ(failed_, 0);
}

}  // namespace
}  // namespace few_visitors_test
