// `deploy` and a rollback with real pods. tests/cli/deploy has the other cases.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "e2e/support/cluster.h"

namespace deploy_test {
namespace {

using namespace e2e;
using testing::HasSubstr;

class Deploy : public ClusterTest {
  protected:
    RunResult deploy(const std::string& web) const {
        const auto file = std::filesystem::temp_directory_path() / (ns() + ".yaml");
        std::ofstream(file) << appYaml("shop", "replicas: 1, drainSeconds: 1" + web);
        auto result = plugin({"deploy", "-f", file}, 180s);
        std::filesystem::remove(file);
        return result;
    }

    std::string variablesOfPods() const {
        return base::dumpJson(base::arrayAt(get("deployment", "shop-web").value(),
                                            "/spec/template/spec/containers/0/env"));
    }
};

TEST_F(Deploy, ARollbackTakesTheLastReleaseDespiteAForeignVariable) {
    ASSERT_TRUE(deploy("").ok());
    ASSERT_TRUE(kubectl({"set", "env", "deployment/shop-web", "DEBUG=1"}).ok());
    const auto second = deploy(", env: [{name: MODE, value: second}]");
    ASSERT_TRUE(second.ok()) << second.out << second.err;
    const std::string withoutVariable = ", health: {startupSeconds: 70}";
    const auto third = deploy(withoutVariable);
    ASSERT_TRUE(third.ok()) << third.out << third.err;

    const auto back = plugin({"release", "rollback", "shop"}, 180s);
    ASSERT_TRUE(back.ok()) << back.out << back.err;
    EXPECT_THAT(variablesOfPods(), HasSubstr("second"));
    ASSERT_TRUE(deploy(withoutVariable).ok());
    EXPECT_THAT(variablesOfPods(), testing::Not(HasSubstr("second")));
}

}  // namespace
}  // namespace deploy_test
