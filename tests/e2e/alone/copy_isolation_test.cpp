// A copy starts only where its programs cannot reach the source.
#include <gmock/gmock.h>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

class CopyIsolation : public ClusterTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "switches enforcement on: on the local cluster only";
        }
        ClusterTest::SetUp();
    }

    void TearDown() override {
        if (havePower()) {
            EXPECT_TRUE(power({"network-policies", "off"}).ok());
        }
        ClusterTest::TearDown();
    }

    RunResult copy(const std::string& name, const std::vector<std::string>& more = {}) const {
        std::vector<std::string> args{"copy",    "shop",      "--name", name,
                                      "--apply", "--timeout", "150"};
        args.insert(args.end(), more.begin(), more.end());
        return plugin(args, 180s);
    }

    // From a pod with the labels of that copy's programs, after the network plugin has seen the pod.
    std::string askSourceAs(const std::string& name) const {
        const auto pod = "of-" + name;
        apply("apiVersion: v1\nkind: Pod\nmetadata: {name: " + pod +
              ", labels: {scalableapp.dev/tier: run, scalableapp.dev/app: " + name + "}}\n" +
              R"(spec:
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: client
    image: postgres:17
    command: [bash, -c, "sleep 3; timeout 4 bash -c ': <>/dev/tcp/shop/80' && echo reached || echo blocked"]
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
)");
        EXPECT_TRUE(eventually(90s, pod + " has ended",
                               [&] { return field("pod", pod, "/status/phase") == "Succeeded"; }));
        return kubectl({"logs", pod}).out;
    }
};

constexpr const char* kMailPolicy = R"(apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: mail}
spec:
  podSelector: {matchLabels: {scalableapp.dev/tier: web}}
  policyTypes: [Egress]
  egress: [{ports: [{port: 587}]}]
)";

TEST_F(CopyIsolation, IsEnforcedOrTheCopyDoesNotStart) {
    apply(appYaml("shop", "replicas: 1"));
    ASSERT_TRUE(becomesReady("shop"));
    const auto unenforced = copy("unenforced");
    EXPECT_EQ(unenforced.exitCode, 1);
    EXPECT_THAT(unenforced.err, HasSubstr("does not enforce"));
    EXPECT_TRUE(list("deployments", "scalableapp.dev/app=unenforced").empty());

    ASSERT_TRUE(power({"network-policies", "on"}).ok());
    apply(kMailPolicy);
    EXPECT_THAT(copy("opened").err, HasSubstr("the NetworkPolicy mail"));
    ASSERT_TRUE(
        kubectl({"annotate", "networkpolicy", "mail", "scalableapp.dev/opens-copies=true"}).ok());

    const auto isolated = copy("review");
    ASSERT_TRUE(isolated.ok()) << isolated.err;
    EXPECT_THAT(isolated.out, HasSubstr("the cluster enforces that"));
    EXPECT_THAT(askSourceAs("review"), HasSubstr("blocked"));
    EXPECT_TRUE(gone("job", "review-isolation-peer"));

    const auto open = copy("open", {"--allow-egress"});
    ASSERT_TRUE(open.ok()) << open.err;
    EXPECT_THAT(askSourceAs("open"), HasSubstr("reached"));
}

}  // namespace
