// Who writes a field where other manifests have it is told where it is here.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/scalable_app.h"

namespace {

using base::Json;
using testing::HasSubstr;
using testing::Not;

std::string refusalOf(const char* spec) {
    auto app = api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                      {"kind", api::kKind},
                                      {"metadata", {{"name", "shop"}}},
                                      {"spec", *base::parseJson(spec)}});
    return app ? "" : app.error().message;
}

TEST(Misplaced, FieldsAreRefusedWithTheirPlace) {
    const std::vector<std::pair<const char*, const char*>> cases{
        {R"({"web":{"image":"a","imagePullSecrets":[]}})", "`web.overrides.imagePullSecrets`"},
        {R"({"web":{"image":"a","serviceAccountName":"x"}})", "`web.overrides.serviceAccountName`"},
        {R"({"web":{"image":"a","affinity":{}}})", "`web.overrides.podTemplatePatch`"},
        {R"({"web":{"image":"a","autoscaling":{"min":1,"maxReplicas":2}}})", "`minReplicas`"},
        {R"({"web":{"image":"a","autoscaling":{"max":2}}})", "`maxReplicas`"},
        {R"({"web":{"image":"a","runAsUser":1}})", "`spec.runAsUser`"},
        {R"({"web":{"image":"a"},"workers":[{"name":"w","nodeSelector":{}}]})",
         "`workers[].overrides.nodeSelector`"},
        {R"({"web":{"image":"a"},"database":{"tolerations":[]}})",
         "`database.overrides.tolerations`"},
        {R"({"web":{"image":"a"},"postgres":{}})", "it is `database`"},
        {R"({"web":{"image":"a"},"database":{"storage":{"size":"10Gi"}}})", "\"sizeGiB\""},
        {R"({"web":{"image":"a"},"ingress":{}})", "exposure: Ingress"},
        {R"({"web":{"image":"a"},"replicas":2})", "`web.replicas`"},
        {R"({"web":{"image":"a"},"serviceAccountName":"x"})", "`web.overrides.serviceAccountName`"},
        {R"({"web":{"image":"a"},"cdn":{"paths":[{"match":"/a","ttlSeconds":1}],"labels":[]}})",
         "`cdn.overrides.labels`"}};
    for (const auto& [spec, place] : cases) {
        EXPECT_THAT(refusalOf(spec), HasSubstr(place)) << spec;
    }
    EXPECT_THAT(refusalOf(R"({"web":{"image":"a","prot":1}})"), HasSubstr("did you mean \"port\""));
}

TEST(Misplaced, AMapIsShownAsTheListThatItShouldBe) {
    EXPECT_THAT(refusalOf(R"({"web":{"image":"a","overrides":{"labels":{"team":"blue"}}}})"),
                HasSubstr("[{name: team, value: ...}]"));
    EXPECT_THAT(refusalOf(R"({"web":{"image":"a","env":{"PASSWORD":"secret"}}})"),
                Not(HasSubstr("secret")));
}

}  // namespace
