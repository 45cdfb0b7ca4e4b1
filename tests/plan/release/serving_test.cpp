// While a release is held, the serving one is planned as if there were no candidate.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "plan/common/children.h"
#include "plan/objects.h"
#include "plan/release/candidate.h"
#include "plan/release/migrated.h"
#include "plan/release/stored.h"
#include "plan/simulation.h"

namespace serving_test {
namespace {

using base::Json;
using base::textAt;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kServing = R"({
    "web":{"image":"shop:1","ports":[{"name":"grpc","port":9090}],
           "envFrom":[{"configMapRef":{"name":"settings"}}]},
    "loadBalancer":{"algorithm":"RoundRobin","exposure":"Ingress","host":"shop.example"},
    "database":{},"cache":{},"bucket":{},
    "workers":[{"name":"old","replicas":3},{"name":"keda","scaling":{"mode":"External"}}],
    "jobs":[{"name":"old","schedule":"@daily","command":["x"]}]})";
// A merge patch that changes, drops and adds something of every kind.
constexpr const char* kCandidate = R"({
    "env":[{"name":"NEW","value":"1"}],"runAsUser":7,
    "web":{"image":"shop:2","port":9000,"ports":null,"health":{"path":"/up"},
           "resources":{"limits":{"memory":"1Gi"}}},
    "cache":null,"bucket":null,"queue":{"queues":[{"name":"q"}]},
    "workers":[{"name":"new"}],"jobs":[{"name":"new","schedule":"@daily","command":["y"]}]})";
constexpr const char* kNewImage = R"({"web":{"image":"shop:2"}})";

using Objects = std::map<std::string, Json>;

// What a plan does to these tiers.
Objects effectsOn(const plan::Plan& planned, const std::vector<std::string>& tiers) {
    Objects out;
    for (const auto& intent : planned.intents) {
        if (std::ranges::count(tiers, plan::tierOf(intent.object)) > 0) {
            out[textAt(intent.object, "/kind") + "/" + textAt(intent.object, "/metadata/name")] =
                intent.object;
        }
    }
    for (const auto& scale : planned.scales) {
        if (out.contains(scale.kind + "/" + scale.name)) {
            out["scale " + scale.name] = scale.replicas;
        }
    }
    for (const auto& patch : planned.patches) {
        out["patch " + patch.name] = patch.operations;
    }
    for (const auto& removal : planned.removals) {
        if (removal.kind != "Job") {
            out["remove " + removal.name] = removal.kind;
        }
    }
    return out;
}

// The parameter is the state of the migration, or the step of the canary.
class ServingRelease : public testing::TestWithParam<std::string> {
  protected:
    static bool byCanary() { return !GetParam().starts_with("Migration"); }

    api::ScalableApp parsed(const std::vector<std::string>& patches) const {
        auto spec = base::parseJson(kServing).value();
        for (const auto& patch : patches) {
            spec.merge_patch(base::parseJson(patch).value());
        }
        if (byCanary()) {
            spec["web"]["canary"] = Json::object();
        }
        auto out = plan_test::app(base::dumpJson(spec["web"]), base::dumpJson(spec));
        out.createdAt = base::formatTime(plan_test::clockStart());
        out.remember(cluster_.last.status);
        return out;
    }

    void serve(const std::string& patch = "{}") {
        cluster_ = plan_test::Simulation(parsed({patch}));
        for (int i = 0; i < 3; ++i) {
            cluster_.step();
        }
    }

    api::ScalableApp held(const std::vector<std::string>& patches) {
        auto out = parsed(patches);
        if (byCanary()) {
            out.status.canary =
                api::CanaryStatus{.step = api::parseWord<api::CanaryStep>(GetParam()).value(),
                                  .release = plan::canaryReleaseId(out)};
            return out;
        }
        out.migration = api::Migration{.command = {"migrate"}};
        Json job{{"kind", "Job"},
                 {"metadata",
                  {{"name", plan::migrationName(out)},
                   {"labels", {{"scalableapp.dev/tier", "migration"}}}}}};
        if (GetParam() == "MigrationFailed") {
            job["status"]["conditions"] = Json::array({{{"type", "Failed"}, {"status", "True"}}});
        }
        deleteAll("Job");
        cluster_.seen.children.push_back(job);
        return out;
    }

    // A canary with another health check replaces the balancers, which slows a rollout of the web
    // pods. The plan without a candidate has to see that replacement too.
    void replaceBalancersForACanary() {
        if (byCanary()) {
            (*cluster_.find("Deployment", "shop-lb"))["status"]["updatedReplicas"] = 0;
        }
    }

    void deleteAll(const std::string& kind) {
        std::erase_if(cluster_.seen.children,
                      [&](const Json& child) { return textAt(child, "/kind") == kind; });
    }

    Objects effects(const api::ScalableApp& app,
                    const std::vector<std::string>& tiers = {"web", "workers", "jobs"}) const {
        return effectsOn(plan::planApp(app, cluster_.seen), tiers);
    }

    static void expectSame(const Objects& one, const Objects& other) {
        EXPECT_THAT(one, Not(IsEmpty()));
        EXPECT_EQ(base::dumpJson(Json::diff(Json(one), Json(other))), "[]");
    }

    void expectWorkloadsUnchanged(const api::ScalableApp& app) const {
        for (const auto& effect : effects(app)) {
            EXPECT_THAT(effect.first,
                        Not(testing::ContainsRegex("^(Deployment|CronJob|patch|remove)")));
        }
    }

    plan_test::Simulation cluster_{plan_test::app()};
};

struct Event {
    const char* name;
    const char* edit = "{}";
    const char* deleted = "";  // a kind
    void (*remember)(api::AppStatus&) = nullptr;
};

TEST_P(ServingRelease, IsPlannedAsWithoutACandidateAfterEveryEvent) {
    const std::vector<Event> events{
        {.name = "nothing"},
        {.name = "scaling", .edit = R"({"web":{"replicas":7}})"},
        {.name = "zones", .edit = R"({"zones":[{"name":"a"},{"name":"b"}]})"},
        {.name = "maintenance", .edit = R"({"maintenance":{"enabled":true}})"},
        {.name = "pooler",
         .edit = R"({"database":{"pooler":{}}})",
         .remember = [](api::AppStatus& to) { to.pooler.edit().bound = true; }},
        {.name = "deleted Deployments", .deleted = "Deployment"},
        {.name = "deleted CronJobs", .deleted = "CronJob"},
        {.name = "deleted Jobs", .deleted = "Job"},
        {.name = "deleted servers", .deleted = "StatefulSet"},
        {.name = "lost status", .remember = [](api::AppStatus& to) { to = {}; }}};
    std::vector<std::string> tiers{"web", "workers", "jobs", "cache", "bucket", "exposure"};
    if (!byCanary()) {  // or the balancers also have the candidate's health check
        tiers.emplace_back("loadBalancer");
    }
    serve();
    replaceBalancersForACanary();
    const auto before = cluster_.seen;
    for (const auto& event : events) {
        SCOPED_TRACE(event.name);
        cluster_.seen = before;
        auto without = parsed({event.edit});
        auto with = held({kCandidate, event.edit});
        deleteAll(event.deleted);
        if (event.remember != nullptr) {
            event.remember(without.status);
            event.remember(with.status);
        }
        expectSame(effects(without, tiers), effects(with, tiers));
    }
}

TEST_P(ServingRelease, RollsOutMoreSlowlyOnlyIfTheCandidateReplacesTheBalancers) {
    serve();
    const auto isSlowed = [&](const char* candidate) {
        auto app = held({candidate, R"({"database":{"pooler":{}}})"});
        app.status.pooler.edit().bound = true;
        return effects(app).at("Deployment/shop-web").at("spec").contains("minReadySeconds");
    };
    EXPECT_FALSE(isSlowed(kNewImage));
    EXPECT_EQ(isSlowed(kCandidate), byCanary());
}

TEST_P(ServingRelease, FollowsACutover) {
    const char* importing = R"({"database":{"import":{"secretName":"source"}}})";
    serve(importing);
    replaceBalancersForACanary();
    auto without = parsed({importing});
    auto with = held({importing, kCandidate});
    EXPECT_THAT(base::dumpJson(effects(with)), HasSubstr("\"source\""));
    for (auto* app : {&without, &with}) {
        app->status.database.edit().import.edit().step = api::ImportStep::Done;
    }
    EXPECT_THAT(base::dumpJson(effects(with)), Not(HasSubstr("\"source\"")));
    expectSame(effects(without), effects(with));
}

TEST_P(ServingRelease, KeepsItsBindingsWhenTheCandidateChangesADataTier) {
    const char* external = R"({"database":{"external":{"secretName":"a"}}})";
    const char* further = R"({"database":{"databases":[{"name":"events"}]}})";
    for (const auto& [before, after] :
         {std::pair{"{}", R"({"database":null})"},
          {"{}", R"({"cache":{"purpose":"Session"}})"},
          {"{}", external},
          {external, "{}"},
          {"{}", further},
          {further, "{}"},
          {R"({"database":null,"cache":null,"bucket":null})", "{}"}}) {
        SCOPED_TRACE(std::string(before) + after);
        serve(before);
        const auto with = held({kNewImage, after});
        expectSame(effects(parsed({before})), effects(with));
    }
}

TEST_P(ServingRelease, OutlastsSeveralCandidatesAndKeepsADroppedDatabaseAsItLastWas) {
    serve();
    cluster_.app = held({kCandidate, R"({"database":{"pooler":{}}})"});
    cluster_.step();
    EXPECT_THAT(plan::childrenOf(cluster_.seen, "queue"), Not(IsEmpty()))
        << "the candidate's migration needs it";
    deleteAll("Deployment");
    auto planned =
        effects(held({R"({"web":{"image":"shop:3"},"database":null})"}), {"web", "pooler"});
    EXPECT_THAT(base::dumpJson(planned["Deployment/shop-web"]), HasSubstr("shop:1"));
    EXPECT_TRUE(planned.contains("Service/shop-pooler"));
    EXPECT_EQ(plan::storedReleases(cluster_.seen).size(), 2U);
}

TEST_P(ServingRelease, IsNotRestartedByAConfigMapOfTheCandidate) {
    serve();
    (*cluster_.find("Deployment",
                    "shop-web"))["metadata"]["annotations"]["scalableapp.dev/config"] =
        "ConfigMap/settings=1";
    cluster_.seen.environment.configVersions = {{"ConfigMap/settings", "2"}};
    const auto early = plan::planApp(parsed({}), cluster_.seen);
    EXPECT_THAT(early.patches, IsEmpty());
    for (const auto& note : early.annotations) {
        (*cluster_.find(note.kind, note.name))["metadata"]["annotations"][note.annotation] =
            note.value;
    }
    cluster_.pass(std::chrono::seconds(60));
    EXPECT_FALSE(effects(held({kNewImage})).contains("patch shop-web"));
    EXPECT_TRUE(effects(parsed({})).contains("patch shop-web"));
}

TEST_P(ServingRelease, StartsFromZeroOnlyAfterTheMigration) {
    serve(R"({"web":{"replicas":0}})");
    for (const char* count : {"{}", R"({"web":{"autoscaling":{"maxReplicas":4}}})"}) {
        EXPECT_EQ(effects(held({kNewImage, count}))["scale shop-web"], byCanary() ? 2 : 0);
    }
}

TEST_P(ServingRelease, StartsAStoppedWorkerOnlyAfterTheMigration) {
    serve(R"({"workers":[{"name":"old","replicas":0}]})");
    EXPECT_EQ(effects(held({kNewImage}))["scale shop-worker-old"], byCanary() ? 3 : 0);
}

TEST_P(ServingRelease, StaysUnchangedWithoutItsStore) {
    serve();
    deleteAll(plan::kReleaseStoreKind);
    for (const char* candidate : {kNewImage, kCandidate}) {
        expectWorkloadsUnchanged(held({candidate}));
    }
}

TEST_P(ServingRelease, IsNotTakenFromAnOutdatedStore) {
    serve();
    const Json outdated = *plan::releaseStoreOf(cluster_.seen);
    serve(R"({"web":{"image":"shop:1.5"}})");
    *cluster_.find(plan::kReleaseStoreKind, "shop-release") = outdated;
    expectWorkloadsUnchanged(held({kNewImage}));
}

INSTANTIATE_TEST_SUITE_P(EveryHold, ServingRelease,
                         testing::Values("MigrationRunning", "MigrationFailed", "Testing",
                                         "Withdrawn"),
                         [](const auto& one) { return one.param; });

}  // namespace
}  // namespace serving_test
