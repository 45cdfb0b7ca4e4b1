// What accounts that share a cluster may do by way of the operator: no more than by themselves. Each
// statement of docs/security.md about them is looked at here.
#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class Accounts : public ClusterTest {
  protected:
    void SetUp() override {
        ClusterTest::SetUp();
        // May write ScalableApps and experiments and nothing else: a portal, a pipeline.
        apply(R"(apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: portal}
rules: [{apiGroups: [scalableapp.dev], resources: [scalableapps, chaosexperiments], verbs: ["*"]}]
)");
        bind("portal", "Role", "portal");
        bind("developer", "ClusterRole", "edit");
        // May make what runs, and nothing by which visitors come in.
        apply(R"(apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: deployer}
rules:
- {apiGroups: [scalableapp.dev], resources: [scalableapps], verbs: ["*"]}
- {apiGroups: [apps], resources: [deployments], verbs: ["*"]}
)");
        bind("deployer", "Role", "deployer");
        apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: gitops}\n");
        cluster({"create", "clusterrolebinding", ns(), "--clusterrole=cluster-admin",
                 "--serviceaccount=" + ns() + ":gitops"});
    }
    void TearDown() override {
        cluster({"delete", "clusterrolebinding", ns(), "--ignore-not-found"});
        for (const char* kind : {"validatingadmissionpolicybinding", "validatingadmissionpolicy"}) {
            cluster({"delete", kind, ns() + "-applications", ns() + "-databases", ns() + "-chaos",
                     ns() + "-imports", ns() + "-imports-of-namespaces", "--ignore-not-found"});
        }
        ClusterTest::TearDown();
    }

    // The chart's policies with these values, for this namespace alone.
    void install(const std::vector<std::string>& values) const {
        std::vector<std::string> args{"template",
                                      "scalableapp",
                                      E2E_CHART,
                                      "--namespace",
                                      kSystemNamespace,
                                      "--kube-version",
                                      "1.36.0",
                                      "--show-only",
                                      "templates/admission.yaml",
                                      "--set",
                                      "fullnameOverride=" + ns()};
        for (const auto& value : values) {
            args.insert(args.end(), {"--set", value});
        }
        auto made = helm(args);
        ASSERT_TRUE(made.ok()) << made.err;
        const std::string all = "validationActions: [Deny]";
        const std::string here =
            "matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: " +
            ns() + "}}}\n  ";
        size_t bound = 0;
        for (size_t at = 0; (at = made.out.find(all, at)) != std::string::npos; ++bound) {
            made.out.insert(at, here);
            at += here.size() + all.size();
        }
        ASSERT_EQ(bound, 3U) << made.out;
        auto applied = cluster({"apply", "-f", "-"}, made.out);
        ASSERT_TRUE(applied.ok()) << applied.err;
    }

    // Empty: it was taken. Nothing is made or changed.
    std::string refusal(const std::string& account, const std::string& yaml,
                        const char* verb = "create") const {
        auto done = kubectl({"--as=system:serviceaccount:" + ns() + ":" + account, verb,
                             "--dry-run=server", "-f", "-"},
                            yaml);
        return done.ok() ? "" : done.err;
    }

    static std::string app(const std::string& loadBalancer = "") {
        return appYaml("shop", "replicas: 1") +
               (loadBalancer.empty() ? "" : "  loadBalancer: {" + loadBalancer + "}\n");
    }

    static std::string experiment(const std::string& fault, const std::string& more = "") {
        std::string target = fault == "ZoneOutage" ? "{zone: z1}" : "{tier: Web}";
        return "apiVersion: scalableapp.dev/v1alpha1\nkind: ChaosExperiment\nmetadata: {name: "
               "one}\nspec: {app: shop, target: " +
               target + ", fault: {type: " + fault + "}" + more + "}\n";
    }

  private:
    void bind(const std::string& account, const std::string& kind, const std::string& role) const {
        apply("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: " + account +
              "}\n---\napiVersion: rbac.authorization.k8s.io/v1\nkind: RoleBinding\nmetadata: "
              "{name: " +
              account + "}\nroleRef: {apiGroup: rbac.authorization.k8s.io, kind: " + kind +
              ", name: " + role + "}\nsubjects: [{kind: ServiceAccount, name: " + account +
              ", namespace: " + ns() + "}]\n");
    }
};

bool has(const std::string& text, const std::string& part) {
    return text.find(part) != std::string::npos;
}

// What each is refused, or "" where it is taken.
struct Try {
    std::string manifest;
    std::string portal;
    std::string developer;
    std::string gitops;
};

// The manifest with another name.
std::string called(const std::string& name, std::string manifest) {
    auto at = manifest.find("{name: ") + std::string("{name: ").size();
    return manifest.replace(at, manifest.find_first_of(",}", at) - at, name);
}

std::string lineWith(const std::string& part, const std::string& text) {
    auto at = text.find(part);
    auto begin = at == std::string::npos ? at : text.rfind('\n', at) + 1;
    return at == std::string::npos ? "" : text.substr(begin, text.find('\n', at) - begin);
}

TEST_F(Accounts, GetNothingThatTheyMayNotDoThemselves) {
    const std::string deploy = "permission to create Deployments";
    const std::string kill = "permission to delete pods";
    const std::string nodes = "permission to patch nodes";
    const std::vector<Try> tries{
        {app(), deploy, "", ""},
        {app("exposure: Ingress, host: shop.example.com"), deploy, "", ""},
        {app("exposure: Gateway, host: shop.example.com"), deploy, "to create HTTPRoutes", ""},
        {experiment("PodKill"), kill, "", ""},
        {experiment("NodeDrain"), kill, nodes, ""},
        {experiment("NodeStop"), kill, nodes, ""},
        {experiment("ZoneOutage"), kill, nodes, ""},
        {experiment("OperatorKill"), kill, "to delete the operator's pods", ""},
        {experiment("NodeDrain", ", safety: {dryRun: true}"), "", "", ""}};
    std::string all;
    for (size_t i = 0; i < tries.size(); ++i) {
        all += "---\n" + called("try-" + std::to_string(i), tries[i].manifest);
    }
    for (const auto& [account, expected] : std::vector<std::pair<std::string, std::string Try::*>>{
             {"portal", &Try::portal}, {"developer", &Try::developer}, {"gitops", &Try::gitops}}) {
        auto said = refusal(account, all);
        for (size_t i = 0; i < tries.size(); ++i) {
            auto line = lineWith("\"try-" + std::to_string(i) + "\"", said);
            EXPECT_TRUE((tries[i].*expected).empty() ? line.empty() : has(line, tries[i].*expected))
                << account << ": " << said << "\n"
                << tries[i].manifest;
        }
    }
    for (const char* place : {kSystemNamespace, "kube-system"}) {
        auto beside = cluster({"-n", place, "create", "--dry-run=server", "-f", "-"}, app());
        EXPECT_TRUE(has(beside.err, "the operator's namespace")) << place << ": " << beside.err;
    }
}

TEST_F(Accounts, ChangeOnlyWhatTheyMayMake) {
    apply(app("exposure: Ingress, host: shop.example.com"));
    // Who may not write an application still has the rights to the one that is there.
    const std::vector<std::vector<std::string>> rights{
        {"label", "scalableapp", "shop", "scalableapp.dev/chaos=allowed"},
        {"annotate", "scalableapp", "shop", "scalableapp.dev/switchover=now"},
        {"delete", "scalableapp", "shop"}};
    for (auto right : rights) {
        right.insert(right.end(),
                     {"--dry-run=server", "--as=system:serviceaccount:" + ns() + ":portal"});
        auto done = kubectl(right);
        EXPECT_TRUE(done.ok()) << right.front() << ": " << done.err;
    }
    // Who may make no Ingress leaves the one that is there as it is.
    auto changed = [&](const std::string& entrance) {
        return refusal("deployer", app("exposure: Ingress, " + entrance), "apply");
    };
    EXPECT_EQ(changed("host: shop.example.com, algorithm: RoundRobin"), "");
    for (const char* entrance :
         {"host: login.example.com", "host: shop.example.com, hosts: [login.example.com]",
          "host: shop.example.com, tlsSecretName: other",
          "host: shop.example.com, annotations: [{name: a/b, value: c}]"}) {
        EXPECT_TRUE(has(changed(entrance), "to create Ingresses")) << entrance;
    }
}

TEST_F(Accounts, HaveTheHostsOfTheirNamespace) {
    cluster({"annotate", "namespace", ns(),
             "scalableapp.dev/hosts=shop.example.com, *.blue.example.com"});
    EXPECT_EQ(refusal("developer", app("exposure: Ingress, host: shop.example.com")), "");
    EXPECT_EQ(refusal("developer", app("exposure: Ingress, host: new.blue.example.com")), "");
    EXPECT_TRUE(has(refusal("developer", app("exposure: Ingress, host: login.example.com")),
                    "not among the hosts of the namespace"));
}

TEST_F(Accounts, OfADatabaseCreateOnlyPatronisEndpoints) {
    // The pods stay Pending: only the accounts and their Roles are needed.
    apply(appYaml("shop", "replicas: 0") +
          "  database: {replicas: 0, overrides: {nodeSelector: {disk: none}}, sharding: "
          "{logicalShards: 2, clusters: 2}}\n");
    auto endpoints = [](const std::string& name) {
        return "apiVersion: v1\nkind: Endpoints\nmetadata: {name: " + name + "}\n";
    };
    ASSERT_TRUE(eventually(30s, "both clusters have an account", [&] {
        return list("rolebindings", "scalableapp.dev/app").size() == 2;
    }));
    for (const auto& account : list("serviceaccounts", "scalableapp.dev/app")) {
        const auto name = base::textAt(account, "/metadata/name");
        EXPECT_TRUE(eventually(30s, name + " may write Patroni's state", [&] {
            return refusal(name, endpoints(name + "-rw-failover")).empty();
        }));
        EXPECT_TRUE(has(refusal(name, endpoints("payments")), "may create only the Endpoints"));
    }
    // Somebody else's account whose name ends the same way.
    kubectl({"create", "role", "other", "--verb=create", "--resource=endpoints"});
    kubectl({"create", "rolebinding", "other", "--role=other",
             "--serviceaccount=" + ns() + ":other-pg"});
    EXPECT_TRUE(eventually(30s, "another account is not concerned",
                           [&] { return refusal("other-pg", endpoints("payments")).empty(); }));
}

// Its own rights say nothing about who wrote the file.
TEST_F(Accounts, OfGitOpsPassOnlyWhatTheClusterAllows) {
    install({"admission.hosts=Listed", "admission.podTemplatePatch=false",
             "admission.annotations={cert-manager.io/}", "admission.nodeFaults=Labelled"});
    auto open = [](const std::string& more) {
        return app("exposure: Ingress, host: shop.example.com" + more);
    };
    ASSERT_TRUE(eventually(30s, "the policy counts",
                           [&] { return has(refusal("gitops", open("")), "it has none"); }));
    cluster({"annotate", "namespace", ns(), "scalableapp.dev/hosts=shop.example.com"});
    ASSERT_TRUE(eventually(30s, "the host is the namespace's",
                           [&] { return refusal("gitops", open("")).empty(); }));
    EXPECT_EQ(refusal("gitops", open(", annotations: [{name: cert-manager.io/issuer, value: a}]")),
              "");
    EXPECT_TRUE(has(refusal("gitops", open(", annotations: [{name: nginx.ingress.kubernetes.io/"
                                           "server-snippet, value: a}]")),
                    "may only have cert-manager.io/"));
    EXPECT_TRUE(has(refusal("gitops", appYaml("shop", "replicas: 1") +
                                          "  geo: {region: a, service: {annotations: [{name: a/b, "
                                          "value: c}]}}\n"),
                    "`geo.service.annotations` may only have"));
    EXPECT_TRUE(has(refusal("gitops", appYaml("shop",
                                              "replicas: 1, overrides: {podTemplatePatch: "
                                              "{spec: {hostNetwork: true}}}")),
                    "is not allowed on this cluster"));
    for (const char* part : {"database: {$}", "cache: {$}", "queue: {queues: [{name: a}], $}",
                             "migration: {command: [a], $}", "workers: [{name: a, replicas: 1, $}]",
                             "jobs: [{name: a, schedule: '0 3 * * *', command: [a], $}]"}) {
        std::string patched = part;
        patched.replace(patched.find('$'), 1, "overrides: {podTemplatePatch: {spec: {}}}");
        EXPECT_TRUE(
            has(refusal("gitops", app() + "  " + patched + "\n"), "not allowed on this cluster"))
            << part;
    }
    EXPECT_EQ(refusal("gitops", app()), "");
    for (const char* fault : {"ZoneOutage", "OperatorKill"}) {
        EXPECT_TRUE(has(refusal("gitops", experiment(fault)), "scalableapp.dev/node-faults"));
    }
    cluster({"label", "namespace", ns(), "scalableapp.dev/node-faults=allowed"});
    EXPECT_TRUE(eventually(30s, "the label counts",
                           [&] { return refusal("gitops", experiment("ZoneOutage")).empty(); }));
    EXPECT_EQ(refusal("developer", experiment("ZoneOutage")), "");
    EXPECT_EQ(refusal("gitops", experiment("OperatorKill")), "");
}

}  // namespace
