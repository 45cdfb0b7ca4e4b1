// The unchanged NetBox of examples/netbox: installed, used, upgraded under traffic, and deprived of
// its primary. netbox_client.py plays its users.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <iostream>
#include <regex>
#include <sstream>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class NetBoxExample : public ClusterTest {
  protected:
    static constexpr const char* kOld = "4.7.0";
    static constexpr const char* kNew = "4.7.1";
    static constexpr const char* kPassword = "Only-for-1-test";

    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, into which the example's image is loaded";
        }
        const auto built = run({E2E_NETBOX_IMAGE, kOld, kNew}, "", 900s);
        if (constexpr int kSkip = 77; built.exitCode == kSkip) {
            GTEST_SKIP() << built.err;
        }
        ASSERT_TRUE(built.ok()) << built.err;
        const auto loaded = power({"load-image", built.out.substr(0, built.out.find('\n'))}, 480s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
        ClusterTest::SetUp();
    }

    void TearDown() override {
        if (visitors_.valid()) {
            stopVisitors();
        }
        if (HasFailure() && !ns().empty()) {
            std::cout << kubectl({"logs", "--prefix", "--tail=30", "-l",
                                  "scalableapp.dev/tier in (web,canary,workers,migration)"})
                             .out;
        }
        ClusterTest::TearDown();
    }

    void install() const {
        const std::string key(64, 'k');
        ASSERT_TRUE(
            kubectl({"create", "secret", "generic", "netbox-keys",
                     "--from-literal=SECRET_KEY=" + key, "--from-literal=API_TOKEN_PEPPER=" + key,
                     std::string("--from-literal=DJANGO_SUPERUSER_PASSWORD=") + kPassword})
                .ok());
        ASSERT_NO_FATAL_FAILURE(apply(manifest(kOld)));
        ASSERT_TRUE(settles(1800s, "NetBox is installed", [&] { return isReady(); }));
        const auto created = plugin({"run", "netbox", "--", "netbox", "createsuperuser",
                                     "--no-input", "--username=admin", "--email=admin@example.com"},
                                    180s);
        ASSERT_TRUE(created.ok()) << created.out << created.err;
    }

    // Each call uploads one picture, and opens the earlier ones too.
    void use(const std::string& version, int64_t pictures) const {
        const auto used = run(client("use", version), kPassword, 300s);
        ASSERT_TRUE(used.ok()) << used.err;
        EXPECT_EQ(base::intAt(reportOf(used), "/pictures"), pictures);
    }

    void upgrade() const {
        ASSERT_NO_FATAL_FAILURE(apply(manifest(kNew)));
        ASSERT_TRUE(isSeen("netbox"));
        ASSERT_TRUE(settles(600s, "only pods of the new version are left", [&] {
            const auto pods = list("pods", "scalableapp.dev/tier in (web,workers)");
            return status("canary/step") == "Promoted" && isReady() &&
                   std::ranges::all_of(pods, [](const base::Json& pod) {
                       return base::textAt(pod, "/spec/containers/0/image").ends_with(kNew);
                   });
        }));
        const auto app = get("scalableapp", "netbox").value_or(base::Json::object());
        std::cout << base::textAt(condition("netbox", "Migrated"), "/message")
                  << "\ncanary: " << status("canary/message")
                  << "\nwarnings: " << status("warnings") << "\n";
        EXPECT_GT(base::intAt(app, "/status/migration/guard/statements").value_or(0), 0);
        EXPECT_GT(base::intAt(app, "/status/canary/new/visitors").value_or(0), 0);
    }

    void killPrimary() const {
        ASSERT_TRUE(eventually(60s, "the standby follows", [&] {
            return conditionIs("netbox", "ReplicationHealthy", "True");
        }));
        const auto lost = status("database/primary");
        ASSERT_TRUE(kubectl({"delete", "pod", lost, "--grace-period=1", "--wait=false"}).ok());
        ASSERT_TRUE(eventually(120s, "the standby is the primary", [&] {
            const auto primary = status("database/primary");
            return !primary.empty() && primary != lost;
        }));
        ASSERT_TRUE(becomesReady("netbox", 240s));
    }

    void startVisitors() {
        visitors_ = std::async(std::launch::async, [command = client("visit", stopFile())] {
            return run(command, kPassword, 1200s);
        });
        ASSERT_TRUE(eventually(90s, "the visitors have begun",
                               [&] { return std::filesystem::exists(stopFile() + ".ready"); }));
    }

    base::Json stopVisitors() {
        std::ofstream(stopFile()) << "now";
        const auto ended = visitors_.get();
        std::filesystem::remove(stopFile());
        std::filesystem::remove(stopFile() + ".ready");
        EXPECT_TRUE(ended.ok()) << ended.err;
        std::cout << "visitors: " << ended.out;
        return reportOf(ended);
    }

  private:
    static base::Json reportOf(const RunResult& result) {
        const auto parsed = base::parseJson(result.out);
        return parsed ? *parsed : base::Json::object();
    }

    // Pods have to reach the public host, and this cluster has no Ingress controller.
    std::string host() const { return "netbox." + ns() + ".svc.cluster.local"; }

    std::string manifest(const std::string& version) const {
        std::ostringstream file;
        file << std::ifstream(E2E_EXAMPLES "/netbox/app.yaml").rdbuf();
        auto text = file.str();
        const auto replace = [&text](const std::string& pattern, const std::string& with) {
            text = std::regex_replace(text, std::regex(pattern), with);
        };
        replace("netbox[.]example[.]com", host());
        replace("tlsSecretName: netbox-tls", "");
        replace("canary: [{][}]", "canary: {seconds: 30}");
        replace("image: netbox:[0-9.]+", "image: netbox:" + version);
        return text;
    }

    std::string status(const std::string& path) const {
        return field("scalableapp", "netbox", "/status/" + path);
    }

    bool isReady() const { return conditionIs("netbox", "Ready", "True"); }

    // Gives up at once after a failed migration or a withdrawal, because the bounds are long.
    testing::AssertionResult settles(std::chrono::seconds bound, const std::string& what,
                                     const std::function<bool()>& done) const {
        bool reached = false;
        auto ended = eventually(bound, what, [&] {
            const auto migration = base::textAt(condition("netbox", "Migrated"), "/reason");
            reached = done();
            return reached || migration == "MigrationFailed" || migration == "MigrationBlocks" ||
                   migration == "MigrationBreaksRelease" || status("canary/step") == "Withdrawn";
        });
        return reached ? ended
                       : testing::AssertionFailure() << "not reached: " << what << "\n"
                                                     << plugin({"status", "netbox"}).out;
    }

    std::string stopFile() const {
        return std::filesystem::temp_directory_path() / (ns() + "-stop");
    }

    // From a node, to the application's Service.
    std::vector<std::string> client(const std::string& verb, const std::string& argument) const {
        const auto netns = power({"netns", "kn1"}).out;
        std::vector<std::string> out{"/usr/bin/env", "nsenter",
                                     "--net=" + netns.substr(0, netns.find('\n'))};
        out.insert(out.end(),
                   {"python3", E2E_NETBOX_CLIENT, field("service", "netbox", "/spec/clusterIP"),
                    host(), verb, argument});
        return out;
    }

    std::future<RunResult> visitors_;
};

TEST_F(NetBoxExample, RunsUnchangedThroughAnUpgradeAndAFailover) {
    ASSERT_NO_FATAL_FAILURE(install());
    ASSERT_NO_FATAL_FAILURE(use(kOld, 1));

    ASSERT_NO_FATAL_FAILURE(startVisitors());
    ASSERT_NO_FATAL_FAILURE(upgrade());
    const auto inUpgrade = stopVisitors();
    EXPECT_EQ(base::intAt(inUpgrade, "/failed"), 0);
    EXPECT_EQ(base::intAt(inUpgrade, "/lost"), 0);

    ASSERT_NO_FATAL_FAILURE(startVisitors());
    ASSERT_NO_FATAL_FAILURE(killPrimary());
    EXPECT_EQ(base::intAt(stopVisitors(), "/lost"), 0);
    ASSERT_NO_FATAL_FAILURE(use(kNew, 2));
}

}  // namespace
