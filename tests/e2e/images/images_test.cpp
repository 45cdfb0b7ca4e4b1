// The images that the Dockerfiles really produce, in the README's steps.
#include <gmock/gmock.h>

#include <fstream>
#include <regex>
#include <sstream>

#include "base/version.h"
#include "e2e/support/faults.h"

namespace {

using namespace e2e;
using testing::HasSubstr;

constexpr const char* kBuilt = "localhost/built";

std::string endOf(const std::string& log) {
    constexpr size_t kShown = 4000;
    return log.substr(log.size() - std::min(log.size(), kShown));
}

class BuiltImages : public FaultTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "builds images as root and loads them: on the local cluster only";
        }
        FaultTest::SetUp();
    }
};

TEST_F(BuiltImages, RunTheStepsOfTheReadme) {
    const auto built = run({E2E_BUILD_IMAGES, "product"}, "", 3000s);
    ASSERT_TRUE(built.ok()) << endOf(built.err);
    for (const char* archive : {"/operator.tar", "/patroni.tar", "/bucket.tar", "/shop.tar"}) {
        const auto loaded =
            power({"load-image", built.out.substr(0, built.out.find('\n')) + archive}, 180s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
    }
    // With the chart's own limits, which the tests' debug build does without.
    const std::string registry = kBuilt;
    ASSERT_NO_FATAL_FAILURE(
        changeChartValues({"--set", "image.repository=" + registry + "/scalableapp-operator",
                           "--set", "resources.limits.cpu=500m,chaos.resources.limits.cpu=500m"}));
    std::ostringstream stage;
    stage << std::ifstream(E2E_EXAMPLES "/stages/03-load-balancer.yaml").rdbuf();
    apply(std::regex_replace(stage.str(), std::regex("image: shop:1"),
                             "image: " + registry + "/shop:1"));
    ASSERT_TRUE(becomesReady("shop", 300s));
    EXPECT_EQ(field("pod", "shop-pg-0", "/spec/initContainers/0/image"),
              registry + "/scalableapp-patroni:" + base::version());
    EXPECT_EQ(field("scalableapp", "shop", "/status/database/members/0/bundleVersion"),
              base::version());

    // The bundle's other programs, and the chaos controller with its probe.
    becomes(R"({"spec": {"monitoring": {"exporters": true}, "bucket": {"storage": {"sizeGiB": 1}},
                         "database": {"pooler": {}, "backup": {"storage": {"sizeGiB": 1}}}}})");
    EXPECT_TRUE(eventually(180s, "there is a backup",
                           [&] { return conditionIs("shop", "BackupReady", "True"); }));
    EXPECT_THAT(kubectl({"exec", "shop-backup-0", "--", "/patroni/bin/python3", "-c",
                         "print(open('/patroni/versions').read())"})
                    .out,
                testing::ContainsRegex("pgbackrest 2[.].*bundle " + base::version()));
    ASSERT_TRUE(kubectl({"label", "scalableapp", "shop", "scalableapp.dev/chaos=allowed"}).ok());
    survives("pod-kill");
}

TEST_F(BuiltImages, OfTheExamplesLoadTheirApplication) {
    const auto built = run({E2E_BUILD_IMAGES, "examples"}, "", 3000s);
    ASSERT_TRUE(built.ok()) << endOf(built.err);
    EXPECT_THAT(built.err, HasSubstr("documents#create"));
}

}  // namespace
