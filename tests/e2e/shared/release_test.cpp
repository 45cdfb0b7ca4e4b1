// A release that holds an application: what `helm --wait` makes of it (kstatus, since Helm 4).
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class Release : public ClusterTest {
  protected:
    void SetUp() override {
        ClusterTest::SetUp();
        folder_ = "/tmp/release-chart-" + std::to_string(getpid());
        std::filesystem::create_directories(folder_ + "/templates");
        std::ofstream(folder_ + "/Chart.yaml") << "apiVersion: v2\nname: shop\nversion: 0.1.0\n";
        std::ofstream(folder_ + "/templates/app.yaml")
            << "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\n"
               "metadata: {name: shop}\nspec:\n  progressDeadlineSeconds: 30\n"
               "  web: {image: {{ .Values.image | quote }}, replicas: 1}\n";
    }
    void TearDown() override {
        std::filesystem::remove_all(folder_);
        ClusterTest::TearDown();
    }

    RunResult deploy(const std::string& verb, const std::string& image,
                     const std::string& flag = "--wait") const {
        return helm({"-n", ns(), verb, "shop", folder_, "--timeout", "120s", "--set-string",
                     "image=" + image, flag});
    }

  private:
    std::string folder_;
};

TEST_F(Release, WithABrokenImageFailsAndHealsWithAGoodOne) {
    auto broken = deploy("install", "registry.invalid/shop:9");
    EXPECT_FALSE(broken.ok()) << "it was taken for ready";
    EXPECT_NE(broken.err.find("ScalableApp"), std::string::npos) << broken.err;
    EXPECT_NE(broken.err.find("registry.invalid/shop:9"), std::string::npos)
        << "the root cause is missing: " << broken.err;
    auto good = deploy("upgrade", shopImage());
    EXPECT_TRUE(good.ok()) << good.err;
    EXPECT_TRUE(conditionIs("shop", "Ready", "True")) << "Helm went on before it was Ready";
    EXPECT_EQ(field("scalableapp", "shop", "/status/observedGeneration"),
              field("scalableapp", "shop", "/metadata/generation"));
}

// What was said of the image before must not be taken for an answer about the new one.
TEST_F(Release, IsReadyWhenHelmSaysSoAndFailsWithABrokenImageThen) {
    auto good = deploy("install", shopImage());
    ASSERT_TRUE(good.ok()) << good.err;
    EXPECT_TRUE(conditionIs("shop", "Ready", "True")) << "Helm went on before it was Ready";
    auto broken = deploy("upgrade", "registry.invalid/shop:9");
    EXPECT_FALSE(broken.ok()) << "it was taken for ready";
    EXPECT_NE(broken.err.find("registry.invalid/shop:9"), std::string::npos)
        << "the root cause is missing: " << broken.err;
    EXPECT_EQ(readyPods("shop").size(), 1U) << "the old pod serves on";
}

TEST_F(Release, AfterARollbackHelmDeploysWithTheAdvisedFlag) {
    ASSERT_TRUE(deploy("install", shopImage()).ok());
    ASSERT_TRUE(deploy("upgrade", "registry.invalid/shop:8", "--wait=hookOnly").ok());
    ASSERT_TRUE(isSeen());
    const auto back = plugin({"release", "rollback", "shop"}, std::chrono::seconds(180));
    ASSERT_TRUE(back.ok()) << back.err;
    EXPECT_NE((back.out + back.err).find("--force-conflicts"), std::string::npos) << back.out;
    const auto next = deploy("upgrade", "registry.invalid/shop:9", "--force-conflicts");
    EXPECT_TRUE(next.ok()) << next.err;
    EXPECT_EQ(field("scalableapp", "shop", "/spec/web/image"), "registry.invalid/shop:9");
}

}  // namespace
