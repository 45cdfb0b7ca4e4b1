// HTTPS through a real Traefik, by an Ingress and by a Gateway, while web pods and HAProxy roll.
#include <gmock/gmock.h>

#include <fstream>
#include <iostream>
#include <map>
#include <regex>
#include <sstream>

#include "e2e/support/faults.h"

namespace {

using namespace e2e;

// With the ports of Traefik's own chart.
constexpr const char* kTraefik = R"(apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: e2e-traefik}
rules:
- apiGroups: ["", discovery.k8s.io, networking.k8s.io, gateway.networking.k8s.io]
  resources: ["*"]
  verbs: [get, list, watch]
- {apiGroups: [networking.k8s.io, gateway.networking.k8s.io], resources: ["*"], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: e2e-traefik}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: e2e-traefik}
subjects: [{kind: ServiceAccount, name: traefik, namespace: NAMESPACE}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: e2e-traefik, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: e2e-traefik}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: v1
kind: Service
metadata: {name: traefik}
spec:
  selector: {app: traefik}
  ports: [{name: web, port: 80, targetPort: 8000}, {name: websecure, port: 443, targetPort: 8443}]
---
apiVersion: v1
kind: Pod
metadata: {name: traefik, labels: {app: traefik}}
spec:
  serviceAccountName: traefik
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: traefik
    image: IMAGE
    resources: {requests: {cpu: 200m}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    args: [--global.checknewversion=false, --global.sendanonymoususage=false,
           --entrypoints.web.address=:8000, --entrypoints.websecure.address=:8443,
           --entrypoints.websecure.http.tls=true, --providers.kubernetesingress.namespaces=NAMESPACE,
           --providers.kubernetesingress.ingressendpoint.ip=192.0.2.1,
           --providers.kubernetesgateway.namespaces=NAMESPACE,
           --providers.kubernetesgateway.statusaddress.ip=192.0.2.1]
---
apiVersion: v1
kind: Pod
metadata: {name: visitor}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 65532, seccompProfile: {type: RuntimeDefault}}
  volumes: [{name: tls, secret: {secretName: shop-tls, items: [{key: tls.crt, path: ca.crt}]}}]
  containers:
  - name: visitor
    image: tools:1
    resources: {requests: {cpu: 100m}}
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    volumeMounts: [{name: tls, mountPath: /tls}]
    command: [sh, -c, 'while :; do curl -s -m 10 -o /dev/null -w "%{http_code}\n" --rate 40/s
              --cacert /tls/ca.crt --connect-to ::traefik: "https://shop.example/?n=[1-40]"; done']
)";

class Traefik : public FaultTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "loads an image and installs CRDs: on the local cluster only";
        }
        const auto made = run({E2E_TRAEFIK}, "", 600s);
        if (constexpr int kSkip = 77; made.exitCode == kSkip) {
            GTEST_SKIP() << made.err;
        }
        ASSERT_TRUE(made.ok()) << made.err;
        FaultTest::SetUp();
        folder_ = made.out.substr(0, made.out.find('\n'));
        ASSERT_TRUE(power({"load-image", folder_ + "/image.tar"}, 300s).ok());
        ASSERT_TRUE(cluster({"apply", "--server-side", "-f", folder_ + "/crds"}).ok());
        ASSERT_TRUE(cluster({"wait", "--for=condition=Established", "-f", folder_ + "/crds"}).ok());
        ASSERT_NO_FATAL_FAILURE(createCertificate());
        std::string image;
        std::ifstream(folder_ + "/name") >> image;
        apply(std::regex_replace(std::regex_replace(kTraefik, std::regex("NAMESPACE"), ns()),
                                 std::regex("IMAGE"), image));
    }

    void TearDown() override {
        FaultTest::TearDown();
        if (!folder_.empty()) {
            cluster({"delete", "clusterrolebinding,clusterrole,ingressclass", "e2e-traefik"});
            cluster({"delete", "-f", folder_ + "/crds"});
        }
    }

    // The status codes that the visitor has got, after the first `skipped` requests.
    std::map<std::string, size_t> answers(size_t skipped = 0) const {
        std::map<std::string, size_t> out;
        std::istringstream lines(kubectl({"logs", "visitor"}).out);
        size_t number = 0;
        for (std::string code; lines >> code; ++number) {
            if (number >= skipped) {
                ++out[code];
            }
        }
        return out;
    }

    size_t sent() const {
        size_t out = 0;
        for (const auto& [code, count] : answers()) {
            out += count;
        }
        return out;
    }

    std::string headersOf(const std::string& url) const {
        return kubectl({"exec", "visitor", "--", "curl", "-s", "-D-", "-o", "/dev/null", "--cacert",
                        "/tls/ca.crt", "--connect-to", "::traefik:", url})
            .out;
    }

    // A longer drain time also replaces the HAProxy pods.
    void rollWithoutAFailedRequest(int drainSeconds) const {
        ASSERT_TRUE(eventually(90s, "Traefik has the route",
                               [&] {
                                   return conditionIs("shop", "Exposed", "True") &&
                                          headersOf("https://shop.example/").find(" 200") !=
                                              std::string::npos;
                               }))
            << condition("shop", "Exposed") << kubectl({"logs", "traefik", "--tail=10"}).out;
        size_t before = sent();
        ASSERT_TRUE(
            eventually(30s, "earlier requests are logged", [&] { return sent() > before + 80; }));
        before = sent();
        const auto value = std::to_string(drainSeconds);
        becomes(R"({"spec": {"web": {"env": [{"name": "RELEASE", "value": ")" + value +
                R"("}]}, "loadBalancer": {"drainSeconds": )" + value + "}}}");
        ASSERT_TRUE(eventually(90s, "the old pods are gone", [&] {
            return list("pods", "scalableapp.dev/tier in (web,loadBalancer)").size() == 4;
        }));
        const auto all = answers(before);
        std::cout << "rollout: " << base::dumpJson(base::Json(all)) << "\n";
        EXPECT_THAT(all, testing::ElementsAre(testing::Pair("200", testing::Gt(200U))));
    }

  private:
    void createCertificate() const {
        const auto pem = run({"openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                              "ec_paramgen_curve:P-256", "-noenc", "-keyout", "-", "-subj",
                              "/CN=shop.example", "-addext", "subjectAltName=DNS:shop.example"});
        ASSERT_TRUE(pem.ok()) << pem.err;
        const size_t split = pem.out.find("-----BEGIN CERTIFICATE");
        apply(base::dumpJson(
            {{"apiVersion", "v1"},
             {"kind", "Secret"},
             {"metadata", {{"name", "shop-tls"}}},
             {"type", "kubernetes.io/tls"},
             {"stringData",
              {{"tls.key", pem.out.substr(0, split)}, {"tls.crt", pem.out.substr(split)}}}}));
    }

    std::string folder_;
};

TEST_F(Traefik, ServesHttpsByIngressAndByGatewayThroughARollout) {
    EXPECT_THAT(plugin({"check", "--pre"}).out,
                testing::HasSubstr("exposure.gatewayPorts.http=8000"));
    ASSERT_NO_FATAL_FAILURE(changeChartValues(
        {"--set", "exposure.gatewayPorts.http=8000,exposure.gatewayPorts.https=8443", "--set",
         "exposure.routeTimeouts=true"}));
    apply(appYaml("shop", "replicas: 2") +
          "  resilience: {timeoutSeconds: 30}\n"
          "  loadBalancer: {exposure: Ingress, host: shop.example, tlsSecretName: shop-tls,\n"
          "                 healthPath: /lb-health, service: {type: NodePort}}\n");
    ASSERT_TRUE(becomesReady("shop"));
    ASSERT_NO_FATAL_FAILURE(rollWithoutAFailedRequest(11));
    EXPECT_THAT(headersOf("https://shop.example/lb-health"), testing::HasSubstr(" 200"));

    becomes(R"({"spec": {"loadBalancer": {"exposure": "Gateway", "service": null}}})");
    ASSERT_TRUE(
        eventually(60s, "HTTP is redirected",
                   [&] {
                       return gone("ingress", "shop") &&
                              headersOf("http://shop.example/a").find("https://shop.example/a") !=
                                  std::string::npos;
                   }))
        << condition("shop", "Exposed") << headersOf("http://shop.example/a");
    ASSERT_NO_FATAL_FAILURE(rollWithoutAFailedRequest(12));
    EXPECT_FALSE(conditionIs("shop", "PartiallyEnforced", "True"));
}

}  // namespace
