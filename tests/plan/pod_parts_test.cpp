// What an ordinary service has beside its program: environment by the list, volumes, containers
// before it and beside it, further ports.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "cli/common/yaml.h"
#include "plan/objects.h"
#include "plan/pod/web_pods.h"
#include "plan/root_cause.h"

namespace {

using namespace plan_test;
using base::Json;
using testing::HasSubstr;

Json webPodOf(const std::string& web, const std::string& spec = "{}") {
    auto pod = plan::webTemplate(app(web, spec), "");
    EXPECT_TRUE(pod.ok());
    return pod ? *pod : Json();
}

Json jsonOf(const char* text) {
    return *base::parseJson(text);
}

std::string mistakeIn(const std::string& web) {
    Json object{{"apiVersion", api::kApiVersion},
                {"kind", api::kKind},
                {"metadata", {{"name", "shop"}}},
                {"spec", {{"web", *base::parseJson(web)}}}};
    auto app = api::parseScalableApp(object);
    return app ? "" : app.error().message;
}

TEST(PodParts, OneClaimAtSeveralFoldersIsOneVolume) {
    auto pod = webPodOf(R"({"image":"shop:1","volumes":[
        {"name":"media","mountPath":"/media","subPath":"m","persistentVolumeClaim":{"claimName":"a"}},
        {"name":"certs","mountPath":"/certs","subPath":"c","persistentVolumeClaim":{"claimName":"a"}},
        {"name":"other","mountPath":"/other","persistentVolumeClaim":{"claimName":"b"}}],
        "sidecars":[{"name":"side","image":"side:1","volumeMounts":[{"name":"certs","mountPath":"/c"}]}],
        "overrides":{"podTemplatePatch":{"spec":{
            "volumes":[{"name":"more","persistentVolumeClaim":{"claimName":"a","readOnly":true}}],
            "containers":[{"name":"web","volumeMounts":[{"name":"more","mountPath":"/more"}]}]}}}})");
    const auto& volumes = pod["spec"]["volumes"];
    ASSERT_EQ(volumes.size(), 2U);
    const auto shared =
        std::ranges::find(volumes, jsonOf(R"({"claimName":"a"})"),
                          [](const Json& one) { return one["persistentVolumeClaim"]; });
    ASSERT_NE(shared, volumes.end());
    for (const auto& mount : pod["spec"]["containers"][0]["volumeMounts"]) {
        EXPECT_EQ(mount["name"],
                  mount["mountPath"] == "/other" ? Json("other") : shared->at("name"));
        EXPECT_EQ(mount.contains("readOnly"), mount["mountPath"] == "/more");
    }
    EXPECT_EQ(pod["spec"]["initContainers"][0]["volumeMounts"][0]["name"], shared->at("name"));
}

TEST(PodParts, APodThatWaitsForAMountSaysSo) {
    auto pod = jsonOf(R"({"kind":"Pod","metadata":{"name":"a"},
        "spec":{"nodeName":"n","containers":[{"name":"web"}],
                "volumes":[{"name":"a","persistentVolumeClaim":{"claimName":"files"}}]},
        "status":{"phase":"Pending",
                  "conditions":[{"type":"PodReadyToStartContainers","status":"False"}]}})");
    EXPECT_THAT(plan::causeOfPod(pod)->detail, HasSubstr("to mount PVC files"));
    pod["events"] = jsonOf(R"([{"reason":"Pulling"}])");
    EXPECT_EQ(plan::causeOfPod(pod)->detail, "");
}

TEST(PodParts, EnvironmentComesFromLists) {
    auto pod = webPodOf(R"({"image":"shop:1",
        "env":[{"name":"POD","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}},
               {"name":"MEMORY","valueFrom":{"resourceFieldRef":{"resource":"limits.memory"}}}],
        "envFrom":[{"secretRef":{"name":"keys"}},{"prefix":"A_","configMapRef":{"name":"all"}}]})");
    const auto& container = pod["spec"]["containers"][0];
    EXPECT_EQ(container["envFrom"], jsonOf(R"([{"secretRef":{"name":"keys"}},
                         {"prefix":"A_","configMapRef":{"name":"all"}}])"));
    EXPECT_EQ(container["env"][0]["valueFrom"]["fieldRef"]["fieldPath"], "metadata.name");
    EXPECT_EQ(container["env"][1]["valueFrom"],
              jsonOf(R"({"resourceFieldRef":{"resource":"limits.memory"}})"));
}

TEST(PodParts, AVolumeSaysWhatItIsAndWhereItIsSeen) {
    auto pod = webPodOf(R"({"image":"shop:1","volumes":[
        {"name":"config","mountPath":"/etc/shop","readOnly":true,"configMap":{"name":"shop"}},
        {"name":"key","mountPath":"/key","subPath":"tls.key","secret":{"secretName":"tls"}},
        {"name":"tmp","mountPath":"/tmp","emptyDir":{"medium":"Memory","sizeLimit":"64Mi"}},
        {"name":"data","persistentVolumeClaim":{"claimName":"data"}}]})");
    EXPECT_EQ(pod["spec"]["volumes"], jsonOf(R"([{"name":"config","configMap":{"name":"shop"}},
                         {"name":"key","secret":{"secretName":"tls"}},
                         {"name":"tmp","emptyDir":{"medium":"Memory","sizeLimit":"64Mi"}},
                         {"name":"data","persistentVolumeClaim":{"claimName":"data"}}])"));
    EXPECT_EQ(pod["spec"]["containers"][0]["volumeMounts"],
              jsonOf(R"([{"name":"config","mountPath":"/etc/shop","readOnly":true},
                         {"name":"key","mountPath":"/key","subPath":"tls.key"},
                         {"name":"tmp","mountPath":"/tmp"}])"));
}

TEST(PodParts, SidecarsStartFirstAndMeetTheStrictestRules) {
    auto pod = webPodOf(R"({"image":"shop:1","volumes":[{"name":"logs","emptyDir":{}}],
        "initContainers":[{"name":"wait","image":"tools:1","command":["wait"]}],
        "sidecars":[{"name":"ship","image":"tools:1","args":["-f"],"runAsUser":1000,
                     "resources":{"limits":{"memory":"32Mi"}},
                     "volumeMounts":[{"name":"logs","mountPath":"/logs"}]}]})");
    const auto& containers = pod["spec"]["initContainers"];
    ASSERT_EQ(containers.size(), 2U);
    EXPECT_EQ(containers[0], jsonOf(R"({"name":"ship","image":"tools:1",
                  "securityContext":{"allowPrivilegeEscalation":false,
                                     "capabilities":{"drop":["ALL"]},"runAsUser":1000},
                  "args":["-f"],"resources":{"limits":{"memory":"32Mi"}},
                  "volumeMounts":[{"name":"logs","mountPath":"/logs"}],"restartPolicy":"Always"})"));
    EXPECT_EQ(containers[1]["name"], "wait");
    EXPECT_FALSE(containers[1].contains("restartPolicy"));
    EXPECT_EQ(
        containers[1]["securityContext"],
        containers[0]["securityContext"].patch(jsonOf(R"([{"op":"remove","path":"/runAsUser"}])")));
    EXPECT_EQ(pod["spec"]["containers"].size(), 1U);
}

TEST(PodParts, WithoutAnImageAContainerIsTheApplicationAgain) {
    auto pod =
        webPodOf(R"({"image":"shop:1","env":[{"name":"A","value":"1"},{"name":"B","value":"1"}],
        "volumes":[{"name":"tmp","mountPath":"/tmp","emptyDir":{}}],
        "initContainers":[{"name":"warm","command":["warm"],"env":[{"name":"A","value":"2"}]}]})",
                 R"({"database":{}})");
    const auto& warm = pod["spec"]["initContainers"][0];
    EXPECT_EQ(warm["image"], "shop:1");
    EXPECT_EQ(warm["env"][0], jsonOf(R"({"name":"A","value":"2"})"));
    EXPECT_EQ(warm["env"][1], jsonOf(R"({"name":"B","value":"1"})"));
    EXPECT_THAT(warm["env"].dump(), HasSubstr("DATABASE_URL"));
    EXPECT_THAT(warm["volumeMounts"].dump(), HasSubstr("/tmp"));
    EXPECT_THAT(warm["volumeMounts"].dump(), HasSubstr("/bindings/database"));
}

TEST(PodParts, WorkersHaveConfigurationInTheSameWords) {
    auto shop = app(R"({"image":"shop:1"})",
                    R"({"queue":{"queues":[{"name":"q"}]},
                        "workers":[{"name":"w","queue":"q","envFrom":[{"secretRef":{"name":"k"}}],
                                    "volumes":[{"name":"c","mountPath":"/c",
                                                "configMap":{"name":"c"}}]}]})");
    for (const auto& intent : plan::objectsOf(shop).intents) {
        if (base::textAt(intent.object, "/metadata/name") == "shop-worker-w") {
            const auto& spec = intent.object["spec"]["template"]["spec"];
            EXPECT_EQ(spec["containers"][0]["envFrom"][0]["secretRef"]["name"], "k");
            EXPECT_THAT(spec["containers"][0]["volumeMounts"].dump(), HasSubstr("\"/c\""));
            return;
        }
    }
    FAIL() << "no worker";
}

TEST(PodParts, FurtherPortsHaveAServiceOfTheirOwn) {
    auto shop = app(R"({"image":"shop:1","ports":[{"name":"metrics","port":9090}]})",
                    R"({"loadBalancer":{"algorithm":"RoundRobin","exposure":"LoadBalancer"}})");
    auto seen = seenAfter(shop);
    const auto* ports = find(seen, "Service", "shop-ports");
    ASSERT_NE(ports, nullptr);
    EXPECT_EQ((*ports)["spec"]["ports"], jsonOf(R"([{"name":"metrics","port":9090,
                                                     "targetPort":"metrics","protocol":"TCP"}])"));
    EXPECT_EQ((*ports)["spec"]["selector"]["scalableapp.dev/tier"], "web");
    EXPECT_EQ((*ports)["spec"]["type"], "ClusterIP");
    EXPECT_EQ((*find(seen, "Service", "shop"))["spec"]["ports"].size(), 1U);
    EXPECT_EQ(
        webPodOf(R"({"image":"a","ports":[{"name":"metrics","port":9090}]})")["spec"]["containers"]
                                                                             [0]["ports"][1]
                                                                             ["containerPort"],
        9090);
}

TEST(PodParts, LivenessMayBeAskedElsewhere) {
    auto pod = webPodOf(R"({"image":"a","health":{"path":"/ready","livenessPath":"/live"}})");
    const auto& container = pod["spec"]["containers"][0];
    EXPECT_EQ(container["readinessProbe"]["httpGet"]["path"], "/ready");
    EXPECT_EQ(container["livenessProbe"]["httpGet"]["path"], "/live");
    EXPECT_EQ(container["startupProbe"]["httpGet"]["path"], "/live");
}

TEST(PodParts, APatchMayBeAnObject) {
    auto asObject = webPodOf(
        R"({"image":"a","overrides":{"podTemplatePatch":{"spec":{"priorityClassName":"high"}}}})");
    auto asText = webPodOf(
        R"({"image":"a","overrides":{"podTemplatePatch":"{\"spec\":{\"priorityClassName\":\"high\"}}"}})");
    EXPECT_EQ(asObject["spec"]["priorityClassName"], "high");
    EXPECT_EQ(asObject, asText);
}

std::string textIn(const std::string& file) {
    std::ifstream in(file);
    return {std::istreambuf_iterator<char>(in), {}};
}

TEST(PodParts, TheExampleServiceIsValid) {
    auto example = textIn(EXAMPLES "/service.yaml");
    auto documents = cli::parseYaml(example);
    ASSERT_TRUE(documents);
    auto parsed = api::parseScalableApp(documents->back().value);
    EXPECT_TRUE(parsed.ok()) << (parsed ? "" : parsed.error().message);
}

// Each with the words that help.
TEST(PodParts, MistakesAreNamed) {
    const std::vector<std::pair<const char*, const char*>> cases{
        {R"({"image":"a","volumes":[{"name":"v"}]})", "exactly one of `configMap`, `secret`"},
        {R"({"image":"a","volumes":[{"name":"v","mountPath":"etc","emptyDir":{}}]})",
         "`mountPath` must begin with '/'"},
        {R"({"image":"a","volumes":[{"name":"binding-a","emptyDir":{}}]})", "may not begin with"},
        {R"({"image":"a","volumes":[{"name":"v","mountPath":"/a","emptyDir":{}},
                                    {"name":"w","mountPath":"/a","emptyDir":{}}]})",
         "`mountPath` must be unique"},
        {R"({"image":"a","volumes":[{"name":"v","emptyDir":{"sizeLimit":"64m"}}]})",
         "`sizeLimit` must be a size"},
        {R"({"image":"a","envFrom":[{}]})", "exactly one of `secretRef` and `configMapRef`"},
        {R"({"image":"a","sidecars":[{"name":"web"}]})", "those are the application itself"},
        {R"({"image":"a","sidecars":[{"name":"s"}],"initContainers":[{"name":"s"}]})",
         "rename one of them"},
        {R"({"image":"a","sidecars":[{"name":"s","volumeMounts":[{"name":"v","mountPath":"/a"}]}]})",
         "must be the name of one of `volumes`"},
        {R"({"image":"a","ports":[{"name":"http","port":9090}]})", "may not be `http`"},
        {R"({"image":"a","ports":[{"name":"a","port":1},{"name":"b","port":1}]})",
         "`ports[].port` must be unique"},
        {R"({"image":"a","env":[{"name":"A","valueFrom":{"fieldRef":{"fieldPath":"spec.x"}}}]})",
         "`fieldPath` must be one that the environment can have"},
        {R"({"image":"a","health":{"livenessPath":"live"}})", "`livenessPath` must begin with"},
        {R"({"image":"a","overrides":{"podTemplatePatch":[1]}})", "must be an object"},
        {R"({"image":"a","overrides":{"podTemplatePatch":"spec"}})", "'{...}'"}};
    for (const auto& [web, words] : cases) {
        EXPECT_THAT(mistakeIn(web), HasSubstr(words)) << web;
    }
}

TEST(IdleCost, NoServerHasAFrequentExecProbe) {
    const auto shop = plan_test::app(
        R"({"image":"shop:1"})",
        R"({"database":{},"cache":{"highlyAvailable":false},"queue":{"queues":[{"name":"a"}]}})");
    int found = 0;
    for (const auto& [workload] : plan::objectsOf(shop).intents) {
        for (const auto& container : base::arrayAt(workload, "/spec/template/spec/containers")) {
            if (base::at(container, "/readinessProbe/exec") != nullptr) {
                ++found;
                EXPECT_GE(base::intAt(container, "/readinessProbe/periodSeconds"), 5)
                    << container["name"];
            }
        }
    }
    EXPECT_EQ(found, 2);
}

}  // namespace
