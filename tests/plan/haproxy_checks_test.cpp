// Health checks across releases, with a real HAProxy that finds its pods by DNS.
#include <algorithm>

#include "plan/balancing.h"

namespace haproxy_checks_test {
namespace {

using plan_test::Balancer;
using plan_test::DnsStub;
using plan_test::soon;

class ChecksInHaproxy : public plan_test::Balancing {
  protected:
    // A release that serves its health path and `/`, and answers any other path with `otherwise`.
    static support::HttpStub::Handler release(const std::string& path, int otherwise = 404) {
        return [=](const support::StubRequest& request, support::StubReply& reply) {
            reply.send(request.target == path || request.target == "/" ? 200 : otherwise, path);
        };
    }

    // Two failed checks take a pod out, so the third shows that HAProxy has decided.
    static bool wasChecked(const support::HttpStub& server) {
        return std::ranges::count(server.requests(), "/healthz", &support::StubRequest::target) > 2;
    }
};

TEST_F(ChecksInHaproxy, ABalancerIsReadyOnlyAfterAPodHasPassedItsCheck) {
    const support::HttpStub unknownPath(release("/up"));
    const support::HttpStub failingPath(release("/up", 500));
    const support::HttpStub right(release("/healthz"));
    const plan_test::OwnPort closed;
    DnsStub dns({unknownPath.port(), failingPath.port(), closed});
    auto spec = model();
    spec.ownHealthPath = "/lb";
    const Balancer balancer(spec, dns);
    const auto ready = [&] {
        return balancer.admin("/readyz").status == 200 || balancer.get("/lb").status == 200;
    };
    ASSERT_TRUE(soon(
        [&] { return ready() || (wasChecked(failingPath) && unknownPath.requests().size() > 1); }));
    EXPECT_FALSE(ready());
    dns.tell({unknownPath.port(), right.port()});
    EXPECT_TRUE(soon(ready)) << balancer.log();
}

TEST_F(ChecksInHaproxy, AnOldBalancerServesPodsWithANewPathAndPort) {
    auto before = std::make_unique<support::HttpStub>(release("/healthz"));
    const support::HttpStub after(release("/up"));
    DnsStub dns({before->port()});
    const Balancer balancer(model(), dns);
    ASSERT_TRUE(soon([&] { return balancer.admin("/readyz").status == 200; }));
    int failed = 0;
    const auto servedByNew = [&] {
        const auto answer = balancer.get("/");
        failed += answer.status == 200 ? 0 : 1;
        return answer.body == "/up";
    };
    dns.tell({before->port(), after.port()});
    ASSERT_TRUE(soon(servedByNew));
    before.reset();
    EXPECT_TRUE(soon([&] { return servedByNew() && wasChecked(after); })) << balancer.log();
    EXPECT_EQ(failed, 0);
}

}  // namespace
}  // namespace haproxy_checks_test
