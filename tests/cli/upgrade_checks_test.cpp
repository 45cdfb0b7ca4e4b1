// `check --pre` before an upgrade of the operator.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "cli/stub_cluster.h"

namespace {

using base::Json;
using testing::HasSubstr;

constexpr const char* kAllApps = "/apis/scalableapp.dev/v1alpha1/scalableapps";
constexpr const char* kAllStatefulSets = "/apis/apps/v1/statefulsets";

class UpgradeChecks : public testing::Test {
  protected:
    static Json listed(const char* apiVersion, const char* kind, const char* json) {
        auto item = *base::parseJson(json);
        item["apiVersion"] = apiVersion;
        item["kind"] = kind;
        item["metadata"].update(Json{{"namespace", "ns"}, {"uid", "u"}, {"resourceVersion", "1"}});
        return {{"metadata", {{"resourceVersion", "1"}}}, {"items", Json::array({item})}};
    }

    void serveApp(const char* json) {
        cluster_.answer(kAllApps, {{200, listed("scalableapp.dev/v1alpha1", "ScalableApp", json)}});
    }

    std::string checked() {
        cluster_.answer("/version",
                        {{200, {{"major", "1"}, {"minor", "34"}, {"gitVersion", "v1.34.0"}}}});
        cluster_.answer("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        {{201,
                          {{"apiVersion", "authorization.k8s.io/v1"},
                           {"kind", "SelfSubjectAccessReview"},
                           {"metadata", {{"name", "review"}}},
                           {"status", {{"allowed", true}}}}}});
        const auto done = cluster_.run({"check", "--pre"});
        return done.out + done.err;
    }

    cli_test::StubCluster cluster_;
};

TEST_F(UpgradeChecks, PassAnApplicationOfThePreviousRelease) {
    serveApp(R"({"metadata": {"name": "shop"}, "spec": {}})");
    EXPECT_THAT(checked(), HasSubstr("every application can be upgraded"));
}

TEST_F(UpgradeChecks, NameOlderServersAndStoredDefaultImages) {
    serveApp(R"({"metadata": {"name": "shop"}, "spec": {"cdn": {"image": "nginx:1"}}})");
    cluster_.answer(kAllStatefulSets, {{200, listed("apps/v1", "StatefulSet", R"({"metadata": {
        "name": "shop-redis", "annotations": {"scalableapp.dev/restart-pending": "true"},
        "labels": {"scalableapp.dev/app": "shop", "scalableapp.dev/tier": "cache"}}})")}});
    EXPECT_THAT(checked(), testing::AllOf(HasSubstr("ns/shop has servers from before 0.8"),
                                          HasSubstr("statefulset/shop-redis"),
                                          HasSubstr("restart shop -n ns --pending"),
                                          HasSubstr(R"("path":"/spec/cdn/image")")));
}

TEST_F(UpgradeChecks, NameAMemberThatAnUnfinishedRestartLeftBehind) {
    serveApp(R"({"metadata": {"name": "shop"}, "spec": {}})");
    cluster_.answer("/api/v1/pods", {{200, listed("v1", "Pod", R"({"metadata": {
        "name": "shop-pg-1", "annotations": {"scalableapp.dev/bundle-of": "0.7.0"},
        "labels": {"scalableapp.dev/app": "shop"}}})")}});
    EXPECT_THAT(checked(), HasSubstr("statefulset/shop-pg"));
}

TEST_F(UpgradeChecks, SayWhenTheyCouldNotLook) {
    serveApp(R"({"metadata": {"name": "shop"}, "spec": {}})");
    cluster_.answer(kAllStatefulSets, {{403, {}}});
    EXPECT_THAT(checked(), testing::AllOf(HasSubstr("not checked: whether the applications can be"),
                                          testing::Not(HasSubstr("every application"))));
}

}  // namespace
