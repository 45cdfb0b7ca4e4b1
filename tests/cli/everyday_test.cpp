// init, deploy, env and secret set against a stub cluster. tests/e2e/everyday tries them on a real one.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "cli/stub_cluster.h"

namespace everyday_test {
namespace {

using base::Json;
using cli_test::kShopPath;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

const std::string kSecretPath = "/api/v1/namespaces/ns/secrets/keys";
const std::string kDeploymentsPath = "/apis/apps/v1/namespaces/ns/deployments";

Json objectOf(const char* kind, const char* name, const std::string& rest) {
    Json out{{"apiVersion", "v1"},
             {"kind", kind},
             {"metadata",
              {{"name", name}, {"namespace", "ns"}, {"resourceVersion", "9"}, {"generation", 2}}}};
    out.merge_patch(Json::parse(rest));
    return out;
}

Json shopWith(const std::string& patch = "{}", const char* ready = "True") {
    auto out =
        objectOf("ScalableApp", "shop", R"({"apiVersion": "scalableapp.dev/v1alpha1", "spec": {
        "web": {"image": "shop:2", "envFrom": [{"secretRef": {"name": "keys"}}]},
        "env": [{"name": "MODE", "value": "live"}, {"name": "API_TOKEN", "value": "hush"}],
        "workers": [{"name": "send-mail", "env": [{"name": "MODE", "value": "batch"}]}],
        "migration": {"command": ["m"], "guard": {}}, "database": {"backup": {"encryptionSecretName": "passphrase"}}}})");
    out["status"]["conditions"].push_back({{"type", "Ready"},
                                           {"status", ready},
                                           {"observedGeneration", 2},
                                           {"message", "the cause"}});
    out.merge_patch(Json::parse(patch));
    return out;
}

class Everyday : public testing::Test {
  protected:
    Everyday() {
        cluster_.answer(kShopPath, {{200, shopWith()}});
        cluster_.answer(kSecretPath,
                        {{200, objectOf("Secret", "keys", R"({"data": {"MAIL": "aHVzaA=="}})")}});
    }

    // The first state is also that of the lookup.
    e2e::RunResult follow(const std::vector<Json>& states, const char* timeout = "50") {
        std::vector<cli_test::StubAnswer> answers{{200, states.front()}};
        for (const auto& state : states) {
            answers.push_back({200, state});
        }
        cluster_.answer(kShopPath, answers);
        return cluster_.run({"deploy", "shop", "--image", "shop:2", "--timeout", timeout});
    }

    std::string writes() const {
        std::string out;
        for (const auto& request : cluster_.requests()) {
            out += request.method == "GET" ? "" : request.target + request.body;
        }
        return out;
    }

    cli_test::StubCluster cluster_;
};

TEST_F(Everyday, InitPrintsAManifestWithoutWarnings) {
    for (const char* tiers : {"cache", "sessions", "database,cache,sessions,queue,bucket,cdn"}) {
        const auto manifest =
            cluster_.run({"init", "no", "--image", "a:1", "--with", tiers, "--secret", "s"}).out;
        const auto planned = cluster_.run({"plan", "-f", "-"}, manifest);
        EXPECT_EQ(planned.err, "") << manifest;
        EXPECT_THAT(planned.out, AllOf(HasSubstr("no-web"), Not(HasSubstr("name: no-pooler"))));
    }
    EXPECT_THAT(cluster_.run({"init", "My Shop", "--image", "a:1"}).err,
                HasSubstr("metadata.name"));
}

TEST_F(Everyday, InitGivesEachNameItsOwnTimesForBackupsAndRehearsals) {
    const auto schedulesOf = [&](const std::string& name) {
        const auto manifest =
            cluster_.run({"init", name, "--image", "a:1", "--with", "database"}).out;
        const auto planned =
            Json::parse(cluster_.run({"plan", "-f", "-", "-o", "json"}, manifest).out);
        std::set<std::string> out;
        for (const auto& object : planned.at("items")) {
            if (object.at("kind") == "CronJob") {
                out.insert(base::textAt(object, "/spec/schedule"));
            }
        }
        return out;
    };
    std::set<std::string> all;
    for (const char* name : {"app-0", "app-1", "app-2", "app-3", "app-4", "app-5"}) {
        all.merge(schedulesOf(name));
    }
    EXPECT_EQ(all.size(), 12U);
    EXPECT_EQ(schedulesOf("shop"), schedulesOf("shop"));
}

TEST_F(Everyday, DeployTrustsNoReadyOfAnotherImageOrGeneration) {
    const auto result = follow({shopWith(R"({"spec": {"web": {"image": "shop:1"}}})"),
                                shopWith(R"({"metadata": {"generation": 3}})"),
                                shopWith("{}", "False"), shopWith()});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(
        result.out,
        HasSubstr("is shop:2\nwaiting for the operator\nthe cause\nshop is Ready with shop:2"));
    EXPECT_EQ(writes(), "");
}

TEST_F(Everyday, DeployFailsAsSoonAsTheReleaseCannotServe) {
    auto stalled = shopWith("{}", "False");
    stalled["status"]["conditions"].push_back({{"type", "Stalled"}, {"status", "True"}});
    std::vector<cli_test::StubAnswer> crashes;
    for (int restarts = 5; restarts < 8; ++restarts) {
        auto pod = objectOf("Pod", "a", R"({"spec": {"containers": [{"name": "web"}]}})");
        pod["status"]["containerStatuses"].push_back({{"name", "web"}, {"restartCount", restarts}});
        crashes.push_back({200, pod});
    }
    cluster_.answer("/api/v1/namespaces/ns/pods/a", crashes);
    for (
        const auto& state :
        {stalled, shopWith(R"({"status": {"rootCause": {"tier": "web", "pod": "a"}}})", "False"),
         shopWith(
             R"({"status": {"rootCause": {"tier": "web", "reason": "ImagePullBackOff", "permanent": true}}})",
             "False")}) {
        const auto result = follow({state, state});
        EXPECT_EQ(result.exitCode, 1);
        EXPECT_THAT(result.err, AllOf(HasSubstr("for more: kubectl"), Not(HasSubstr("--timeout"))));
        EXPECT_THAT(result.out + result.err, HasSubstr("the cause"));
    }
}

TEST_F(Everyday, DeployFailsWhenItIsOvertakenOrLate) {
    const auto running = shopWith("{}", "False");
    EXPECT_THAT(follow({running, shopWith(R"({"spec": {"web": {"image": "shop:3"}}})")}).err,
                HasSubstr("changed the image to shop:3"));
    const auto late = follow({running, running}, "1");
    EXPECT_EQ(late.exitCode, 1);
    EXPECT_THAT(late.err, HasSubstr("--timeout"));
    EXPECT_EQ(cluster_.run({"deploy", "shop"}).exitCode, 2);
}

TEST_F(Everyday, EnvShowsSourcesAndNoSecret) {
    for (const char* format : {"text", "json"}) {
        EXPECT_THAT(cluster_.run({"env", "shop", "-o", format}).out,
                    AllOf(HasSubstr("MAIL"), HasSubstr("Secret shop-database, key uri"),
                          HasSubstr("live"), Not(HasSubstr("hush")), Not(HasSubstr("aHVzaA"))));
    }
    EXPECT_THAT(cluster_.run({"env", "shop", "--process", "worker/send-mail"}).out,
                HasSubstr("batch"));
    EXPECT_THAT(cluster_.run({"env", "shop", "--process", "mail"}).err,
                HasSubstr("migration web worker/send-mail"));
    cluster_.answer(kSecretPath, {{403}});
    EXPECT_THAT(cluster_.run({"env", "shop"}).out,
                HasSubstr("Secret keys, which could not be read"));
}

TEST_F(Everyday, SecretSetRestartsOnlyWhatReadsIt) {
    const auto web = objectOf(
        "Deployment", "shop-web",
        R"({"metadata": {"annotations": {"scalableapp.dev/config": "Secret/keys=1 Secret/z=2"}},
        "spec": {"replicas": 0, "template": {"spec": {"volumes": [{"secret": {"secretName": "keys"}}]}}}, "status": {"observedGeneration": 2}})");
    const auto worker = objectOf("Deployment", "shop-worker-send-mail", R"({"spec": {}})");
    cluster_.answer(
        kDeploymentsPath,
        {{200, {{"metadata", {{"resourceVersion", "1"}}}, {"items", Json::array({web, worker})}}}});
    cluster_.answer(kDeploymentsPath + "/shop-web", {{200, web}});
    const auto result = cluster_.run({"secret", "set", "shop", "MAIL"}, "hush\r\n");
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, AllOf(HasSubstr("is Ready"), Not(HasSubstr("hush"))));
    EXPECT_THAT(writes(), AllOf(HasSubstr(R"("MAIL":"aHVzaA==")"), HasSubstr("restartedAt"),
                                HasSubstr("Secret/keys=9 Secret/z=2"), Not(HasSubstr("worker"))));
}

TEST_F(Everyday, SecretSetRefusesWithoutAWrite) {
    for (const auto& [argument, why] : {std::pair("--secret=shop-database", "rotate"),
                                        {"--secret=passphrase", "unreadable"},
                                        {"--secret=kyes", "reads: keys"},
                                        {"A=hush", "standard input"},
                                        {"--timeout=5", "line 2"},
                                        {"--from-file=/", "cannot read"},
                                        {"--from-file=/dev/zero", "1 MiB"},
                                        {"--from-file=/dev/null", "empty"}}) {
        EXPECT_THAT(cluster_.run({"secret", "set", "shop", argument}, "A=1\nhush").err,
                    AllOf(HasSubstr(why), Not(HasSubstr("hush"))));
    }
    for (const auto* value : {"hush", "--value=hush", "--from-literal=A=hush"}) {
        EXPECT_THAT(cluster_.run({"secret", "set", "shop", "A", value}, "1").err,
                    AllOf(HasSubstr("standard input"), Not(HasSubstr("hush"))));
    }
    cluster_.answer(
        kShopPath,
        {{200, shopWith(R"({"spec": {"envFrom": [{"secretRef": {"name": "more"}}]}})")}});
    EXPECT_THAT(cluster_.run({"secret", "set", "shop"}, "A=1").err, HasSubstr("reads: keys more"));
    EXPECT_EQ(writes(), "");
}

}  // namespace
}  // namespace everyday_test
