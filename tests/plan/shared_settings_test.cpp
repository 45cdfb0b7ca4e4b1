// What all processes of an application share, and what each may set for itself.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "plan/objects.h"

namespace {

using base::Json;
using testing::ElementsAre;

// The pod specs of an application with every kind of process, by tier.
std::map<std::string, Json> processesWith(const char* web, const char* patch) {
    auto spec = *base::parseJson(R"({"workers":[{"name":"w"}],"migration":{"command":["m"]},
        "jobs":[{"name":"j","schedule":"@daily","command":["j"]}]})");
    spec.merge_patch(*base::parseJson(patch));
    std::map<std::string, Json> out;
    for (const auto& intent : plan::objectsOf(plan_test::app(web, spec.dump())).intents) {
        for (const char* place : {"/spec/template", "/spec/jobTemplate/spec/template"}) {
            if (const auto* pod = base::at(intent.object, place)) {
                out[pod->at("metadata").at("labels").at("scalableapp.dev/tier")] = pod->at("spec");
            }
        }
    }
    EXPECT_EQ(out.size(), 4U);
    return out;
}

std::vector<std::string> variablesOf(const Json& pod) {
    std::vector<std::string> out;
    for (const auto& one : base::arrayAt(pod, "/containers/0/env")) {
        out.push_back(base::textAt(one, "/name") + "=" + base::textAt(one, "/value"));
    }
    return out;
}

TEST(SharedSettings, RootGroupAndTimeoutsReachEveryProcess) {
    for (auto [tier, pod] : processesWith(
             R"({"image":"shop:1"})", R"({"allowRoot":true,"fsGroup":7,"libpqTimeouts":true})")) {
        EXPECT_EQ(pod["securityContext"]["runAsNonRoot"], false) << tier;
        EXPECT_EQ(pod["securityContext"]["fsGroup"], 7) << tier;
        EXPECT_FALSE(pod["containers"][0]["securityContext"].contains("capabilities")) << tier;
        EXPECT_THAT(variablesOf(pod),
                    ElementsAre("PGSERVICE=scalableapp",
                                "PGSERVICEFILE=/etc/scalableapp/libpq/pg_service.conf"));
    }
}

TEST(SharedSettings, ReachEveryProcess) {
    for (auto [tier, pod] : processesWith(R"({"image":"shop:1"})", R"({"runAsUser":1000,
             "env":[{"name":"A","value":"1"}],"envFrom":[{"secretRef":{"name":"keys"}}]})")) {
        EXPECT_THAT(variablesOf(pod), ElementsAre("A=1")) << tier;
        EXPECT_EQ(pod["containers"][0]["envFrom"][0]["secretRef"]["name"], "keys") << tier;
        EXPECT_EQ(pod["securityContext"]["runAsUser"], 1000) << tier;
    }
}

TEST(SharedSettings, GiveWayToAProcessOwn) {
    auto pods = processesWith(
        R"({"image":"shop:1","env":[{"name":"A","value":"web"}],
            "envFrom":[{"secretRef":{"name":"own"}}]})",
        R"j({"env":[{"name":"A","value":"all"},{"name":"B","value":"$(A)"}],
            "envFrom":[{"secretRef":{"name":"keys"}}],
            "workers":[{"name":"w","env":[{"name":"C","value":"c"},{"name":"B","value":"$(C)"}]}],
            "migration":{"env":[{"name":"A","value":"migration"}]}})j");
    EXPECT_THAT(variablesOf(pods["web"]), ElementsAre("A=web", "B=$(A)"));
    EXPECT_THAT(variablesOf(pods["jobs"]), ElementsAre("A=web", "B=$(A)"));
    EXPECT_THAT(variablesOf(pods["migration"]), ElementsAre("A=migration", "B=$(A)"));
    EXPECT_THAT(variablesOf(pods["workers"]), ElementsAre("A=all", "C=c", "B=$(C)"));
    // Of two sources with one key, Kubernetes takes the last.
    EXPECT_EQ(pods["web"]["containers"][0]["envFrom"][1]["secretRef"]["name"], "own");
}

TEST(SharedSettings, WorkersTakeOnlyPlacementAndAccountFromWeb) {
    auto plain = processesWith(R"({"image":"shop:1"})", "{}");
    auto rich = processesWith(R"({"image":"shop:1","env":[{"name":"A","value":"1"}],
        "sidecars":[{"name":"proxy"}],"resources":{"limits":{"cpu":"1"}},
        "overrides":{"podTemplatePatch":{"spec":{"priorityClassName":"high"}}}})",
                              "{}");
    EXPECT_EQ(rich["workers"], plain["workers"]);
}

TEST(SharedSettings, OverridesAndResourcesOfAProcessReplaceThoseOfWeb) {
    auto pods = processesWith(
        R"({"image":"shop:1","resources":{"limits":{"cpu":"1"}},
            "overrides":{"nodeSelector":{"pool":"web"},"serviceAccountName":"shop"}})",
        R"({"workers":[{"name":"w","overrides":{"nodeSelector":{"gpu":"yes"}}}],
            "migration":{"resources":{"limits":{"memory":"1Gi"}},
                         "overrides":{"podTemplatePatch":{"spec":{"priorityClassName":"high"}}}}})");
    EXPECT_EQ(pods["workers"]["nodeSelector"], (Json{{"gpu", "yes"}}));
    EXPECT_EQ(pods["workers"]["serviceAccountName"], "shop");
    EXPECT_EQ(pods["migration"]["priorityClassName"], "high");
    EXPECT_EQ(pods["migration"]["containers"][0]["resources"]["limits"], (Json{{"memory", "1Gi"}}));
    EXPECT_EQ(pods["jobs"]["containers"][0]["resources"]["limits"], (Json{{"cpu", "1"}}));
    EXPECT_EQ(pods["jobs"]["nodeSelector"], (Json{{"pool", "web"}}));
}

}  // namespace
