// The members' pod template: what shapes it, and what must leave it alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/database/members.h"
#include "plan/plan.h"
#include "plan/stateful/kept_template.h"

namespace {

using namespace database_test;
using base::Json;
using base::textAt;
using testing::HasSubstr;

const std::vector<Member> kMembers{{"leader"}, {"sync_standby"}, {"replica"}};

Json statefulSetOf(const api::ScalableApp& spec, const plan::Observed& seen = {}) {
    auto plan = plan::planApp(spec, seen);
    const auto* set = find(plan, "StatefulSet", "shop-pg");
    EXPECT_NE(set, nullptr) << testing::PrintToString(plan.refusals);
    return set == nullptr ? Json() : *set;
}

Json podOf(const api::ScalableApp& spec, const plan::Observed& seen = {}) {
    return statefulSetOf(spec, seen)["spec"]["template"];
}

std::string patch(const std::string& text) {
    return R"({"overrides":{"podTemplatePatch":)" + text + "}}";
}

TEST(DatabasePods, OverridesReachRunningMembers) {
    auto pod = podOf(app(R"({"overrides":{"imagePullSecrets":[{"name":"registry"}],
        "tolerations":[{"key":"dedicated","operator":"Exists"}],"nodeSelector":{"disk":"ssd"},
        "annotations":[{"name":"mesh/inject","value":"false"}],
        "podTemplatePatch":{"spec":{"priorityClassName":"high"}}}})"),
                     running(app(), kMembers));
    EXPECT_EQ(textAt(pod, "/spec/imagePullSecrets/0/name"), "registry");
    EXPECT_EQ(textAt(pod, "/spec/tolerations/0/key"), "dedicated");
    EXPECT_EQ(textAt(pod, "/spec/nodeSelector/disk"), "ssd");
    EXPECT_EQ(textAt(pod, "/metadata/annotations/mesh~1inject"), "false");
    EXPECT_EQ(textAt(pod, "/spec/priorityClassName"), "high");
}

TEST(DatabasePods, APatchThatPatroniCannotWorkWithIsRefused) {
    for (const char* text :
         {R"({"spec":{"serviceAccountName":"mine"}})",
          R"({"spec":{"automountServiceAccountToken":false}})",
          R"({"spec":{"initContainers":null}})",
          R"({"spec":{"containers":[{"name":"postgres","$patch":"delete"}]}})"}) {
        EXPECT_THAT(plan::planApp(app(patch(text)), {}).refusals,
                    testing::ElementsAre(HasSubstr("`overrides.podTemplatePatch` must keep")));
    }
}

TEST(DatabasePods, ResourcesApplyToEveryContainer) {
    auto pod = podOf(app(R"({"resources":{"limits":{"cpu":"1","memory":"512Mi"}}})"),
                     running(app(), kMembers));
    for (const std::string list : {"containers", "initContainers"}) {
        EXPECT_EQ(textAt(pod, "/spec/" + list + "/0/resources/limits/cpu"), "1");
        EXPECT_EQ(textAt(pod, "/spec/" + list + "/0/resources/limits/memory"), "512Mi");
    }
}

TEST(DatabasePods, TheRunningUserIsCalledPostgres) {
    const char* passwd = "/metadata/annotations/scalableapp.dev~1passwd";
    EXPECT_THAT(textAt(podOf(app()), passwd), HasSubstr("postgres:x:999:999:"));
    EXPECT_THAT(
        textAt(podOf(app(patch(R"({"spec":{"securityContext":{"runAsUser":26}}})"))), passwd),
        HasSubstr("postgres:x:26:999:"));
}

TEST(DatabasePods, SettingsThatApplyLiveLeaveNoRestartPending) {
    auto seen = running(app(), kMembers);
    auto set = statefulSetOf(app(R"({"replicas":3,"durability":"Asynchronous",
        "storage":{"sizeGiB":20},"parameters":[{"name":"work_mem","value":"8MB"}]})"),
                             seen);
    EXPECT_EQ(set["spec"]["template"], (*find(seen, "StatefulSet", "shop-pg"))["spec"]["template"]);
    EXPECT_FALSE(plan::restartPending(set));
}

TEST(DatabasePods, TheZonesOfTheVolumesOutliveAPatchedAffinity) {
    const char* zones = R"({"zones":[{"name":"z1"},{"name":"z2"}]})";
    auto patched = app(patch(R"({"spec":{"affinity":null}})"), zones);
    EXPECT_FALSE(podOf(patched)["spec"].contains("affinity"));
    EXPECT_EQ(podOf(app(), running(patched, kMembers))["spec"]["affinity"],
              podOf(app("{}", zones))["spec"]["affinity"]);
}

TEST(DatabasePods, TheZonesOfTheFirstReleaseAreReadFromItsTemplate) {
    auto before = app("{}", R"({"zones":[{"name":"z1"},{"name":"z2"}]})");
    auto seen = running(before, kMembers);
    (*find(seen, "StatefulSet", "shop-pg"))["metadata"].erase("annotations");
    auto pod = podOf(app(R"({"image":"postgres:17.2"})"), seen);
    EXPECT_EQ(textAt(pod, "/spec/containers/0/image"), "postgres:17.2");
    EXPECT_EQ(pod["spec"]["affinity"], podOf(before)["spec"]["affinity"]);
}

}  // namespace
