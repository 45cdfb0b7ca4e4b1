// Generated Secrets and the operator's key are protected from a prune, and their loss is reported.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <tuple>

#include "reconcile/missing_secrets.h"
#include "reconcile/other_key.h"
#include "reconcile/resources.h"
#include "reconcile/world.h"

namespace {

using base::Json;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::SizeIs;

// A database with one running member, and operators that have a key.
class LostSecrets : public testing::Test {
  protected:
    LostSecrets() {
        auto app = test::app();
        app["spec"]["database"] = {{"replicas", 0}};
        world_.put(app);
        reconcileAs(first_);
        const auto set = *world_.find("StatefulSet", "shop-pg");
        Json pod = set.at("spec").at("template");
        pod.merge_patch({{"apiVersion", "v1"},
                         {"kind", "Pod"},
                         {"metadata", {{"name", "shop-pg-0"}, {"namespace", "ns"}}},
                         {"status", {{"phase", "Running"}, {"podIP", "10.0.0.1"}}}});
        pod["metadata"]["ownerReferences"].push_back({{"apiVersion", "apps/v1"},
                                                      {"kind", "StatefulSet"},
                                                      {"name", "shop-pg"},
                                                      {"controller", true},
                                                      {"uid", set.at("metadata").at("uid")}});
        world_.put(pod);
        reconcileAs(first_);
    }

    // The member wants new settings, and answers them with `statusOfCommands`.
    struct Member : reconcile::Pods {
        reconcile::PollResults poll(const kube::ObjectKey& /*app*/,
                                    std::vector<plan::PodRequest> /*polls*/,
                                    const std::stop_token& /*stop*/) override {
            reconcile::PollResults out;
            out.answers = {
                {"database/shop-pg-0/cluster", {200, R"({"members":[{"name":"shop-pg-0"}]})"}},
                {"database/shop-pg-0/config", {200, R"({"ttl":30})"}}};
            return out;
        }
        void keepPolling(const kube::ObjectKey& /*app*/, Intervals /*shorter*/) override {}
        reconcile::PodAnswers send(const kube::ObjectKey& /*app*/,
                                   const std::vector<plan::PodRequest>& /*commands*/,
                                   const std::stop_token& /*stop*/) override {
            return {{"database/shop-pg-0/PATCH /config", {statusOfCommands, ""}}};
        }
        void forget(const kube::ObjectKey& /*app*/) override {}
        int statusOfCommands = 200;
    };

    // The API server in memory does not encode `stringData`, so the Secret cannot be read back.
    static reconcile::Passwords::LoadKey keyOf(kube::Client& client, const std::string& home) {
        return [&client, home](const std::stop_token& stop) -> kube::ApiResult<std::string> {
            std::ignore = reconcile::keyInSecret(client, home)(stop);
            return "the key of " + home;
        };
    }

    struct Installation {
        Installation(LostSecrets& test, const char* home)
            : passwords(keyOf(test.world_.client, home)),
              reconciler(
                  test.world_.client, test.world_.observer, [](const runtime::Event&) {}, metrics,
                  test.world_.clock, {}, &passwords, &test.member_) {}
        runtime::Metrics metrics;
        reconcile::Passwords passwords;
        reconcile::Reconciler reconciler;
    };

    void reconcileAs(Installation& installation) {
        for (int pass = 0; pass < 2; ++pass) {
            world_.sync();
            installation.reconciler.wake({"ns", "shop"});
            installation.reconciler.reconcile(
                {"ns", "shop"}, {.stop = {}, .wrote = [](const auto&, const auto&) {}});
        }
    }

    std::string status() const {
        return base::dumpJson(world_.find("ScalableApp", "shop")->at("status"));
    }

    test::World world_;
    Member member_;
    Installation first_{*this, "first"};
};

TEST_F(LostSecrets, AreNotPrunedByArgoCdOrFlux) {
    for (const auto& key : {kube::ObjectKey{"ns", "shop-pg"}, {"first", reconcile::kKeySecret}}) {
        const auto annotations =
            world_.server->find(reconcile::kSecrets, key)->at("metadata").at("annotations");
        EXPECT_EQ(annotations.at("argocd.argoproj.io/sync-options"), "Prune=false,Delete=false");
        EXPECT_EQ(annotations.at("kustomize.toolkit.fluxcd.io/prune"), "disabled");
    }
}

TEST_F(LostSecrets, AreReportedAlsoAcrossARestart) {
    auto& missing = first_.reconciler.missingSecrets();
    world_.clock.advance(std::chrono::hours(1));
    EXPECT_THAT(missing.checkDue({}), IsEmpty());
    world_.server->drop(reconcile::kSecrets, {"ns", "shop-pg"});
    EXPECT_THAT(missing.checkDue({}), IsEmpty()) << "it asks once an hour";
    world_.clock.advance(std::chrono::hours(1));
    EXPECT_THAT(missing.checkDue({}), SizeIs(1));
    EXPECT_FALSE(world_.server->find(reconcile::kSecrets, {"ns", "shop-pg"})) << "only a dry run";
    reconcileAs(first_);
    EXPECT_THAT(status(), HasSubstr("the Secret shop-pg has been deleted"));

    Installation restarted(*this, "first");
    reconcileAs(restarted);
    world_.clock.advance(std::chrono::minutes(1));
    world_.server->failNext(100, "POST", "/secrets", 403);
    EXPECT_THAT(restarted.reconciler.missingSecrets().checkDue({}), IsEmpty());
    reconcileAs(restarted);
    EXPECT_THAT(status(), HasSubstr("GeneratedSecretMissing")) << "no answer is no evidence";
}

TEST_F(LostSecrets, AreReportedInAStatusThatIsFullOfOtherWarnings) {
    api::AppStatus previous;
    previous.warnings = {{.reason = "GeneratedSecretMissing"}};
    api::AppStatus status;
    status.warnings.resize(api::kMostWarnings, {.reason = "VolumeAlmostFull"});
    first_.reconciler.missingSecrets().report({"ns", "other"}, previous, status);
    ASSERT_THAT(status.warnings, SizeIs(api::kMostWarnings));
    EXPECT_EQ(status.warnings.back().reason, "GeneratedSecretMissing");
}

TEST_F(LostSecrets, AreFoundBesideANamespaceWhoseDryRunsHang) {
    auto& missing = first_.reconciler.missingSecrets();
    for (const char* name : {"blog", "wiki"}) {
        auto app = *world_.find("ScalableApp", "shop");
        app["metadata"] = {{"namespace", "hanging"}, {"name", name}};
        app = world_.server->put(reconcile::scalableApps(), app);
        Json pod{{"apiVersion", "v1"}, {"kind", "Pod"}};
        pod["metadata"] = {
            {"namespace", "hanging"}, {"name", name}, {"labels", {{"scalableapp.dev/app", name}}}};
        pod["metadata"]["ownerReferences"].push_back({{"apiVersion", app.at("apiVersion")},
                                                      {"kind", "ScalableApp"},
                                                      {"name", name},
                                                      {"controller", true},
                                                      {"uid", app.at("metadata").at("uid")}});
        pod["spec"]["volumes"][0]["secret"]["secretName"] = std::string(name).append("-pg");
        world_.server->put(test::typeOf("Pod"), pod);
        api::AppStatus status;
        missing.report({"hanging", name}, {}, status);
    }
    world_.sync();
    int hung = 0;
    world_.server->onRequest([&](const kube::HttpRequest& request)
                                 -> std::optional<kube::ApiResult<kube::HttpResponse>> {
        if (request.target.find("/hanging/") == std::string::npos) {
            return std::nullopt;
        }
        ++hung;
        world_.clock.advance(std::chrono::seconds(10));
        return kube::HttpResponse{.status = 504};
    });
    world_.server->drop(reconcile::kSecrets, {"ns", "shop-pg"});
    world_.clock.advance(std::chrono::hours(1));
    EXPECT_THAT(missing.checkDue({}), SizeIs(1));
    EXPECT_EQ(hung, 1);
    missing.checkDue({});
    EXPECT_EQ(hung, 2) << "the other one has its turn in the next round";
}

TEST_F(LostSecrets, AreNoLongerReportedOnceRestored) {
    world_.server->drop(reconcile::kSecrets, {"ns", "shop-pg"});
    world_.clock.advance(std::chrono::hours(1));
    ASSERT_THAT(first_.reconciler.missingSecrets().checkDue({}), SizeIs(1));
    world_.server->put(reconcile::kSecrets,
                       {{"apiVersion", "v1"},
                        {"kind", "Secret"},
                        {"metadata", {{"name", "shop-pg"}, {"namespace", "ns"}}}});
    world_.clock.advance(std::chrono::minutes(1));
    EXPECT_THAT(first_.reconciler.missingSecrets().checkDue({}), SizeIs(1));
    reconcileAs(first_);
    EXPECT_THAT(status(), Not(HasSubstr("GeneratedSecretMissing")));
}

TEST_F(LostSecrets, AnotherKeyIsBlamedOnlyForARefusedLogin) {
    const auto reason = [&] { return base::textAt(world_.condition("Stalled"), "/reason"); };
    Installation second(*this, "second");
    reconcileAs(second);
    EXPECT_EQ(reason(), "");
    member_.statusOfCommands = 401;
    reconcileAs(second);
    EXPECT_EQ(reason(), "OperatorKeyChanged");
    EXPECT_THAT(status(), HasSubstr("`scalableapp-key`"));
    reconcileAs(first_);
    EXPECT_EQ(reason(), "") << "with the recorded key, a refusal has another cause";
}

TEST_F(LostSecrets, AnotherKeyIsStillBlamedAfterATierWasAdded) {
    Installation second(*this, "second");
    auto app = *world_.find("ScalableApp", "shop");
    app["spec"]["cache"] = Json::object();
    world_.put(app);
    reconcileAs(second);
    ASSERT_TRUE(world_.server->find(reconcile::kSecrets, {"ns", "shop-cache"}));
    member_.statusOfCommands = 401;
    reconcileAs(second);
    EXPECT_THAT(status(), HasSubstr("OperatorKeyChanged"));
}

TEST(OtherKey, ReplacesTheRefusalOfATier) {
    auto status = api::fromJson<api::AppStatus>(
        Json::parse(R"({"conditions": [{"type": "QueueReady", "reason": "LoginRefused"}],
                                  "causes": [{"tier": "queue", "reason": "LoginRefused"}]})"));
    EXPECT_TRUE(reconcile::hasRefusedLogin(status));
    reconcile::blameOtherKey(status);
    EXPECT_THAT(base::dumpJson(api::toJson(status)), Not(HasSubstr("LoginRefused")));
}

}  // namespace
