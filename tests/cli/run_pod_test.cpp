// The pod of `run`.
#include "cli/pods/run_pod.h"

#include <gmock/gmock.h>

namespace {

TEST(RunPod, DirectRedirectsTheUsersReferencesToThePooler) {
    const auto object = base::parseJson(R"({
        "apiVersion": "scalableapp.dev/v1alpha1", "kind": "ScalableApp", "metadata": {"name": "shop"},
        "spec": {"database": {"pooler": {}},
            "env": [{"name": "DB_HOST", "valueFrom": {"secretKeyRef": {"name": "shop-pooler", "key": "host"}}}],
            "envFrom": [{"prefix": "DB_", "secretRef": {"name": "shop-pooler"}}],
            "web": {"image": "shop:1", "sidecars": [{"name": "helper", "command": ["helper"]}],
                    "volumes": [{"name": "login", "mountPath": "/login", "secret": {"secretName": "shop-pooler"}}]}}})");
    const auto app = api::parseScalableApp(object.value()).value();
    for (const auto& pod :
         {cli::idlePod(app, 60, true), cli::commandPod(app, 60, {"migrate"}, false, true)}) {
        const auto text = base::dumpJson(pod.value());
        EXPECT_THAT(text, testing::HasSubstr(R"("name":"shop-database","key":"host")"));
        EXPECT_THAT(text, testing::Not(testing::HasSubstr(R"("shop-pooler")")));
    }
    EXPECT_THAT(base::dumpJson(cli::idlePod(app, 60).value()),
                testing::HasSubstr(R"("name":"shop-pooler","key":"host")"));
}

}  // namespace
