// The property that `kubectl wait` relies on: `Ready` is True for a generation only when its pods serve.
#include <gmock/gmock.h>

#include <set>

#include "plan/model/model_cluster.h"

namespace model_test {
namespace {

struct ReadyScene {
    const char* name;
    const char* spec;  // beside two web pods and a worker
    const char* edit;  // null: the worker is restarted
};

std::ostream& operator<<(std::ostream& out, const ReadyScene& scene) {
    return out << scene.name;
}

constexpr const char* kNextImage = R"({"web": {"image": "shop:2"}})";
constexpr const char* kWithGuard =
    R"({"database": {"replicas": 0}, "migration": {"command": ["migrate"], "guard": {}}})";
constexpr const char* kWithGuardAndCanary = R"({"web": {"canary": {}},
    "database": {"replicas": 0}, "migration": {"command": ["migrate"], "guard": {}}})";

// A dropped worker runs on until the old web pods have drained, and the status warns of that.
std::vector<std::string> templatesWithoutPendingRemoval(const ModelCluster& cluster) {
    auto out = cluster.runningTemplates();
    for (const auto& warning : base::arrayAt(cluster.status(), "/warnings")) {
        if (base::viewAt(warning, "/reason") == "RemovalPending") {
            std::erase_if(out,
                          [](const auto& one) { return one.starts_with("shop-worker-mail-"); });
        }
    }
    return out;
}

class ReadyProperty : public testing::TestWithParam<ReadyScene> {};

TEST_P(ReadyProperty, HoldsWhateverTheOperatorSeesLate) {
    constexpr unsigned kSeeds = 6;
    constexpr int kMostSteps = 2000;
    ModelCluster installed(R"({"web": {"image": "shop:1", "replicas": 2},
                               "workers": [{"name": "mail", "replicas": 1}]})");
    installed.edit(GetParam().spec);
    installed.settle();
    ASSERT_TRUE(installed.isReady()) << installed.status();
    for (unsigned seed = 1; seed <= kSeeds; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        auto cluster = installed;
        std::set<std::vector<std::string>> whileReady;
        cluster.afterEachPlan = [&] {
            if (cluster.isReady()) {
                whileReady.insert(templatesWithoutPendingRemoval(cluster));
            }
        };
        if (GetParam().edit == nullptr) {
            cluster.restart("shop-worker-mail");
        } else {
            cluster.edit(GetParam().edit);
        }
        std::mt19937 random(seed);
        for (int steps = 0; cluster.stepAtRandom(random); ++steps) {
            ASSERT_LT(steps, kMostSteps) << cluster.status();
        }
        ASSERT_TRUE(cluster.isReady()) << cluster.status();
        ASSERT_NE(cluster.runningTemplates(), installed.runningTemplates());
        ASSERT_THAT(whileReady, testing::ElementsAre(cluster.runningTemplates()));
    }
}

INSTANTIATE_TEST_SUITE_P(
    For, ReadyProperty,
    testing::Values(
        ReadyScene{"ANewImage", "{}", kNextImage},
        ReadyScene{"AMigration", R"({"migration": {"command": ["migrate"]}})", kNextImage},
        ReadyScene{"AGuardedMigration", kWithGuard, kNextImage},
        ReadyScene{"ACanary", R"({"web": {"canary": {}}})", kNextImage},
        ReadyScene{"AGuardAndACanary", kWithGuardAndCanary, kNextImage},
        ReadyScene{"ANewWorkerBehindAGuard", kWithGuard,
                   R"({"web": {"image": "shop:2"}, "workers": [{"name": "post", "replicas": 1}]})"},
        ReadyScene{
            "AWorkersVariable", "{}",
            R"({"workers": [{"name": "mail", "replicas": 2, "env": [{"name": "A", "value": "1"}]}]})"},
        ReadyScene{"ANewPooler", R"({"database": {"replicas": 0}})",
                   R"({"database": {"pooler": {}}})"},
        ReadyScene{"ARestartedWorker", "{}", nullptr}),
    testing::PrintToStringParamName());

}  // namespace
}  // namespace model_test
