// Deployments as people have them, and the ScalableApps that mean the same.
#include "cli/adopt/adoption.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <map>

#include "api/scalable_app.h"
#include "cli/common/yaml.h"
#include "cli/stub_cluster.h"
#include "plan/plan.h"

namespace {

using base::Json;
using cli::adopt::Adoption;
using cli::adopt::Running;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

Running running(const std::string& file) {
    std::ifstream in(std::string(ADOPT) + "/" + file + ".yaml");
    auto documents = cli::parseYaml({std::istreambuf_iterator<char>(in), {}});
    EXPECT_TRUE(documents && !documents->empty()) << file;
    Running out;
    const std::map<std::string, std::vector<Json>*> lists{
        {"Service", &out.services},
        {"Ingress", &out.ingresses},
        {"HorizontalPodAutoscaler", &out.autoscalers},
        {"PodDisruptionBudget", &out.budgets},
        {"ReplicaSet", &out.replicaSets}};
    for (const auto& document : *documents) {
        auto kind = base::textAt(document.value, "/kind");
        if (kind == "Deployment") {
            out.deployment = document.value;
        } else {
            lists.at(kind)->push_back(document.value);
        }
    }
    return out;
}

Adoption adopted(const Running& from, const std::string& name = "") {
    auto adoption = cli::adopt::adoptionOf(from, name);
    EXPECT_TRUE(adoption) << (adoption ? "" : adoption.error().message);
    return adoption ? *adoption : Adoption{};
}

// The pods that the operator makes of the manifest, after it was written down and read again.
Json podsOf(const Adoption& adoption) {
    auto read = cli::parseYaml(cli::toYaml(adoption.manifest));
    auto app = api::parseScalableApp(read ? read->front().value : Json());
    EXPECT_TRUE(app) << (app ? "" : app.error().message);
    for (const auto& intent : plan::objectsOf(*app).intents) {
        if (base::textAt(intent.object, "/kind") == "Deployment") {
            return intent.object.at("spec").at("template").at("spec");
        }
    }
    return Json::object();
}

std::string commandsOf(const Adoption& adoption) {
    std::string out;
    for (const auto& step : adoption.steps) {
        for (const auto& command : step.commands) {
            out += command + "\n";
        }
    }
    return out;
}

TEST(Adopt, APlainServiceBecomesFields) {
    auto adoption = adopted(running("plain"));
    const auto& spec = adoption.manifest["spec"];
    const auto& web = spec["web"];
    EXPECT_EQ(adoption.manifest["metadata"]["labels"], (Json{{"app", "shop"}}));
    EXPECT_EQ(web["image"], "registry.example/shop:1.2");
    EXPECT_EQ(web["port"], 8080);
    EXPECT_EQ(web["replicas"], 3);
    EXPECT_EQ(web["env"].size(), 4U);
    EXPECT_EQ(web["env"][1]["value"], "");
    EXPECT_EQ(web["health"]["path"], "/ready");
    EXPECT_EQ(web["health"]["livenessPath"], "/alive");
    EXPECT_EQ(web["health"]["startupSeconds"], 120) << "90 s, and three tries 10 s apart";
    EXPECT_EQ(web["overrides"]["labels"], Json::array({{{"name", "app"}, {"value", "shop"}}}));
    EXPECT_EQ(web["overrides"]["annotations"],
              Json::array({{{"name", "team"}, {"value", "blue"}}}));
    EXPECT_THAT(adoption.notes, testing::IsEmpty());

    auto pods = podsOf(adoption);
    EXPECT_EQ(base::at(pods, "/securityContext"), nullptr) << "the image may need to be root";
    EXPECT_EQ(base::at(pods, "/containers/0/securityContext"), nullptr);
    EXPECT_EQ(pods["automountServiceAccountToken"], true);
    EXPECT_EQ(pods["containers"][0]["readinessProbe"]["timeoutSeconds"], 5) << "somebody chose it";
    EXPECT_EQ(pods["containers"][0]["env"][2]["valueFrom"]["secretKeyRef"]["optional"], true);
}

TEST(Adopt, WhatIsAsTheOperatorHasItNeedsNoPatch) {
    auto adoption = adopted(running("restricted"));
    const auto& web = adoption.manifest["spec"]["web"];
    EXPECT_FALSE(web["overrides"].contains("podTemplatePatch")) << web["overrides"];
    EXPECT_EQ(web["port"], 3000);
    EXPECT_EQ(web["ports"], Json::array({{{"name", "metrics"}, {"port", 9090}}}));
    EXPECT_EQ(web["drainSeconds"], 10);
    EXPECT_EQ(web["overrides"]["serviceAccountName"], "api");
    EXPECT_THAT(adoption.notes,
                ElementsAre(HasSubstr("Service \"api-internal\" leads to port \"web\"")));
}

TEST(Adopt, ProbesOfAManagementPortNeedNoPatch) {
    auto from = running("restricted");
    auto& container = from.deployment["spec"]["template"]["spec"]["containers"][0];
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"}) {
        if (container.contains(probe)) {
            container[probe]["httpGet"]["port"] = "metrics";
        }
    }
    const auto web = adopted(from).manifest["spec"]["web"];
    EXPECT_EQ(web["health"]["port"], 9090);
    EXPECT_FALSE(web["overrides"].contains("podTemplatePatch")) << web["overrides"];
}

TEST(Adopt, WhoStartsAfterWhatIsPreparedStillDoes) {
    auto adoption = adopted(running("sidecar"));
    const auto& web = adoption.manifest["spec"]["web"];
    ASSERT_EQ(web["sidecars"].size(), 1U) << web["sidecars"];
    EXPECT_EQ(web["sidecars"][0]["name"], "log-shipper");
    EXPECT_EQ(web["initContainers"][0]["name"], "render");
    auto pods = podsOf(adoption);
    ASSERT_EQ(pods["containers"].size(), 2U);
    EXPECT_EQ(pods["containers"][0]["image"], "orders:7");
    EXPECT_EQ(pods["containers"][0]["volumeMounts"].size(), 3U);
    EXPECT_EQ(pods["containers"][1]["name"], "proxy") << "it reads what `render` has written";
    EXPECT_EQ(base::textAt(pods, "/volumes/2/configMap/items/0/path"), "more.conf");
}

TEST(Adopt, AnIngressAndAnAutoscalerGoOver) {
    auto adoption = adopted(running("exposed"));
    const auto& spec = adoption.manifest["spec"];
    EXPECT_EQ(
        spec["loadBalancer"],
        (Json{{"exposure", "Ingress"},
              {"host", "shop.example"},
              {"hosts", Json::array({"www.shop.example"})},
              {"tlsSecretName", "shop-tls"},
              {"annotations",
               Json::array({{{"name", "cert-manager.io/cluster-issuer"}, {"value", "acme"}}})}}));
    EXPECT_EQ(spec["web"]["autoscaling"]["minReplicas"], 2);
    EXPECT_EQ(spec["web"]["autoscaling"]["targetCPUUtilizationPercent"], 60);
    EXPECT_EQ(spec["web"]["autoscaling"]["scaleDownStabilizationSeconds"], 300);
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("Ingress \"shop-api\": it keeps routing")));
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("app.kubernetes.io/name=web")));
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("PodDisruptionBudget \"shop\"")));
}

TEST(Adopt, EachStepCanBeTypedAndTheNewPodsComeFirst) {
    auto adoption = adopted(running("exposed"));
    auto commands = commandsOf(adoption);
    size_t at = 0;
    for (const char* command :
         {"adopt deployment/shop --name shop -n ns >shop.yaml",
          "get deployment/shop -o yaml >shop-before.yaml",
          "get hpa/shop pdb/shop -o yaml >shop-guards.yaml", "apply -f shop.yaml",
          R"({"spec":{"web":{"autoscaling":{"minReplicas":6}}}})",
          "wait --for=condition=WebReady scalableapp/shop",
          "annotate service/shop ingress/shop scalableapp.dev/adopt=shop "
          "helm.sh/resource-policy=keep",
          "wait --for=condition=Ready scalableapp/shop", "delete hpa/shop pdb/shop",
          "scale deployment/shop --replicas=0", "delete deployment/shop", "apply -f shop.yaml"}) {
        auto next = commands.find(command, at);
        ASSERT_NE(next, std::string::npos) << command << "\n" << commands;
        at = next;
    }
    EXPECT_THAT(
        adoption.steps[2].back,
        HasSubstr(R"("selector":{"app.kubernetes.io/name":"web","app.kubernetes.io/instance":)"
                  R"("shop","scalableapp.dev/app":null,"scalableapp.dev/tier":null})"));
    EXPECT_THAT(adoption.steps[3].back, HasSubstr("scale deployment/shop --replicas=6"));
}

TEST(Adopt, ThePodsOfANodesOwnKeepTheirRights) {
    auto adoption = adopted(running("privileged"));
    auto pods = podsOf(adoption);
    EXPECT_EQ(pods["hostPID"], true);
    EXPECT_EQ(pods["priorityClassName"], "high");
    EXPECT_EQ(base::textAt(pods, "/volumes/0/hostPath/path"), "/var/lib/agent");
    const auto& console = pods["containers"][0];
    EXPECT_EQ(console["securityContext"]["privileged"], true);
    EXPECT_FALSE(console["securityContext"].contains("capabilities"));
    EXPECT_EQ(console["ports"][0]["hostPort"], 8080);
    EXPECT_EQ(console["readinessProbe"]["exec"]["command"][0], "console");
    EXPECT_FALSE(console["readinessProbe"].contains("httpGet"));
    EXPECT_FALSE(console.contains("livenessProbe")) << "nobody restarts it today";
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("Recreate")));
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("port 8080 of the node")));
}

TEST(Adopt, AnImageThatIsRootStaysRoot) {
    auto adoption = adopted(running("root"));
    EXPECT_EQ(adoption.manifest["metadata"]["name"], "site") << "as its Service";
    EXPECT_EQ(adoption.manifest["spec"]["loadBalancer"]["exposure"], "LoadBalancer");
    auto pods = podsOf(adoption);
    EXPECT_EQ(pods["securityContext"], (Json{{"runAsNonRoot", false}, {"fsGroup", 101}}));
    EXPECT_EQ(pods["terminationGracePeriodSeconds"], 120);
    const auto& nginx = pods["containers"][0];
    EXPECT_EQ(nginx["securityContext"]["readOnlyRootFilesystem"], true);
    EXPECT_FALSE(nginx["securityContext"].contains("capabilities"));
    EXPECT_EQ(nginx["lifecycle"]["preStop"],
              (Json{{"exec", {{"command", Json::array({"nginx", "-s", "quit"})}}}}));
    EXPECT_EQ(nginx["readinessProbe"]["tcpSocket"]["port"], "http");
    EXPECT_THAT(adoption.notes, Contains(HasSubstr("no readinessProbe")));
}

// Its autoscaler goes by memory, and its name is the one that the new Deployment gets.
TEST(Adopt, ADeploymentOfTheNewOnesNameLeavesItsPodsBehind) {
    auto adoption = adopted(running("root"));
    auto commands = commandsOf(adoption);
    EXPECT_EQ(adoption.manifest["spec"]["web"]["replicas"], 4);
    EXPECT_THAT(commands, HasSubstr(R"("kind":"ScalableApp","name":"site")"));
    auto orphan = commands.find("delete deployment/site-web --cascade=orphan");
    EXPECT_LT(orphan, commands.find("apply -f site.yaml")) << commands;
    EXPECT_THAT(commands, HasSubstr("scale replicaset/site-web-5d9 --replicas=0"));
    EXPECT_THAT(commands, Not(HasSubstr("delete hpa")));
}

TEST(Adopt, AnotherNameLeavesTheServiceToItsOwner) {
    auto adoption = adopted(running("plain"), "store");
    EXPECT_EQ(adoption.manifest["metadata"]["name"], "store");
    EXPECT_THAT(commandsOf(adoption), Not(HasSubstr("annotate")));
    EXPECT_THAT(commandsOf(adoption), HasSubstr("scale deployment/shop --replicas=0"));
}

TEST(Adopt, WhatCannotGoOverIsNamed) {
    auto owned = running("plain");
    owned.deployment["metadata"]["ownerReferences"] =
        Json::array({{{"kind", "Website"}, {"name", "old"}, {"uid", "w"}, {"controller", true}}});
    auto refused = cli::adopt::adoptionOf(owned, "");
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("belongs to Website \"old\""));

    refused = cli::adopt::adoptionOf(running("plain"), std::string(41, 'a'));
    ASSERT_FALSE(refused);
    EXPECT_THAT(refused.error().message, HasSubstr("--name"));
}

TEST(Adopt, TheVerbPrintsAManifestAndTheStepsBesideIt) {
    auto from = running("plain");
    for (auto* object : {&from.deployment, &from.services[0]}) {
        (*object)["metadata"]["resourceVersion"] = "1";
    }
    cli_test::StubCluster cluster;
    cluster.answer("/apis/apps/v1/namespaces/ns/deployments/shop", {{200, from.deployment}});
    cluster.answer("/api/v1/namespaces/ns/services", {{200,
                                                       {{"kind", "ServiceList"},
                                                        {"metadata", {{"resourceVersion", "1"}}},
                                                        {"items", from.services}}}});
    auto result = cluster.run({"adopt", "deployment/shop"});
    ASSERT_TRUE(result.ok()) << result.err;
    EXPECT_THAT(result.out, HasSubstr("kind: ScalableApp"));
    EXPECT_THAT(result.out, HasSubstr("# `podTemplatePatch` keeps the current settings"));
    EXPECT_THAT(result.err, HasSubstr("     kubectl -n ns annotate service/shop"));
    auto checked = cluster.run({"plan", "-f", "-"}, result.out);
    EXPECT_TRUE(checked.ok()) << checked.err;

    auto other = cluster.run({"adopt", "statefulset/shop"});
    EXPECT_EQ(other.exitCode, 2);
    EXPECT_THAT(other.err, HasSubstr("deployment/NAME"));
    EXPECT_EQ(cluster.run({"adopt", "deployment/none"}).exitCode, 1);
}

}  // namespace
