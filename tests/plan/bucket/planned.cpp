// Prints the bucket's pod, Secrets and HAProxy backend as the operator plans them, as JSON.
//   planned-bucket '{"web": {"image": "shop:1"}, "bucket": {}}'
#include <iostream>

#include "plan/loadbalancer/haproxy/bucket.h"
#include "plan/plan.h"

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test that called it
int main(int count, char** words) {
    auto spec = base::parseJson(count == 2 ? words[1] : "");
    auto app = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                      {"kind", api::kKind},
                                      {"metadata", {{"name", "shop"}, {"namespace", "ns"}}},
                                      {"spec", spec ? *spec : base::Json()}});
    if (!app) {
        std::cerr << app.error().message << "\n";
        return 2;
    }
    const auto planned = plan::planApp(*app, {.children = {}, .now = {}});
    base::Json out;
    for (const auto& intent : planned.intents) {
        if (base::textAt(intent.object, "/kind") == "StatefulSet" &&
            base::textAt(intent.object, "/metadata/name") == "shop-bucket") {
            out["pod"] = intent.object["spec"]["template"]["spec"];
        }
    }
    for (const auto& secret : planned.secrets) {
        out["secrets"][base::textAt(secret.object, "/metadata/name")] = secret.object["stringData"];
    }
    out["backend"] = plan::bucketBackend({.path = "/uploads", .address = "127.0.0.1:7070"}, 2);
    out["binding"] = base::textAt(planned.status, "/bucket/secretName");
    std::cout << base::dumpJson(out) << "\n";
}
