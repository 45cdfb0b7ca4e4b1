// Uploads by signed links through the load balancer, while the bucket's pod is killed.
#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <future>
#include <iostream>
#include <iterator>

#include "e2e/support/inside.h"
#include "e2e/support/listeners.h"

namespace {

using namespace std::chrono_literals;

// Runs in the bucket's container, which has no shell.
constexpr const char* kKillGateway = R"(
import glob, os
found = [path for path in glob.glob("/proc/[0-9]*/comm") if open(path).read() == "versitygw\n"]
os.kill(int(found[0].split("/")[2]), 9)
)";

class Uploads : public e2e::InsideTest {
  protected:
    void TearDown() override {
        if (writers_.valid()) {
            stopWriters();
        }
        std::filesystem::remove(ledger());
        std::filesystem::remove(ledger() + ".stop");
        InsideTest::TearDown();
    }

    std::string ledger() const {
        return std::filesystem::temp_directory_path() / (ns() + "-uploads");
    }

    base::Json binding() const {
        const auto secret = field("scalableapp", "shop", "/status/bucket/secretName");
        base::Json out;
        for (const std::string key : {"name", "region", "access-key-id", "secret-access-key"}) {
            out[key] = kubectl({"get", "secret", secret, "-o",
                                "go-template={{index .data \"" + key + "\" | base64decode}}"})
                           .out;
        }
        return out;
    }

    // From a node, to the application's Service.
    void startWriters() {
        const auto netns = power({"netns", "kn1"}).out;
        const std::vector<std::string> command{
            "/usr/bin/env", "nsenter",   "--net=" + netns.substr(0, netns.find('\n')),
            "python3",      E2E_UPLOADS, service("shop").host + ":80",
            ledger()};
        writers_ = std::async(std::launch::async, [command, input = base::dumpJson(binding())] {
            return e2e::run(command, input, 400s);
        });
    }

    e2e::RunResult stopWriters() {
        std::ofstream(ledger() + ".stop") << "now";
        return writers_.get();
    }

    std::ptrdiff_t acknowledged() const {
        std::ifstream lines(ledger());
        return std::count(std::istreambuf_iterator<char>(lines), {}, '\n');
    }

    testing::AssertionResult uploadsGoOn() const {
        const auto before = acknowledged();
        return e2e::eventually(60s, "more uploads are acknowledged",
                               [&] { return acknowledged() >= before + 40; });
    }

  private:
    std::future<e2e::RunResult> writers_;
};

TEST_F(Uploads, NoneThatWasAcknowledgedIsLostWhenTheBucketsPodIsKilled) {
    apply(appYaml("shop", "replicas: 1") +
          "  loadBalancer: {algorithm: RoundRobin, replicas: 2}\n"
          "  bucket: {storage: {sizeGiB: 1}}\n");
    ASSERT_TRUE(becomesReady("shop", 180s));
    EXPECT_THAT(base::dumpJson(get("scalableapp", "shop").value_or(base::Json())),
                testing::HasSubstr("use `bucket.external`"));
    startWriters();
    ASSERT_TRUE(uploadsGoOn());
    if (havePower()) {
        EXPECT_TRUE(e2e::listenOnBothFamilies(list("pods", "scalableapp.dev/tier")));
    }

    // Its exit code says nothing: the container ends under it.
    kubectl({"exec", "shop-bucket-0", "-c", "bucket", "--", "/patroni/bin/python3", "-I", "-c",
             kKillGateway});
    ASSERT_TRUE(e2e::eventually(60s, "the container has been restarted", [&] {
        const auto pod = get("pod", "shop-bucket-0");
        return pod && base::intAt(*pod, "/status/containerStatuses/0/restartCount") > 0;
    }));
    ASSERT_TRUE(uploadsGoOn());

    const auto uid = field("pod", "shop-bucket-0", "/metadata/uid");
    ASSERT_TRUE(kubectl({"delete", "pod", "shop-bucket-0", "--grace-period=0", "--force"}).ok());
    ASSERT_TRUE(e2e::eventually(90s, "a new pod is ready", [&] {
        const auto ready = readyPods("shop", "bucket");
        return ready.size() == 1 && base::textAt(ready[0], "/metadata/uid") != uid;
    }));
    ASSERT_TRUE(uploadsGoOn());

    const auto ended = stopWriters();
    const auto result = base::parseJson(ended.out);
    ASSERT_TRUE(ended.ok() && result) << ended.out << ended.err;
    std::cout << "uploads lost: " << base::intAt(*result, "/lost").value_or(-1) << " of "
              << acknowledged() << " acknowledged; " << base::intAt(*result, "/failed").value_or(-1)
              << " failed during the two kills\n";
    EXPECT_EQ(base::intAt(*result, "/lost"), 0);
    EXPECT_EQ(base::intAt(*result, "/damaged"), 0);
    EXPECT_EQ(base::intAt(*result, "/unsignedStatus"), 403);
    EXPECT_EQ(base::textAt(*result, "/headers/x-content-type-options"), "nosniff");
    EXPECT_THAT(base::textAt(*result, "/headers/content-security-policy"),
                testing::HasSubstr("sandbox"));
    EXPECT_TRUE(becomesReady("shop"));
    EXPECT_TRUE(e2e::eventually(30s, "the volume's usage is in the status", [&] {
        const auto app = get("scalableapp", "shop");
        return app && base::intAt(*app, "/status/bucket/usedPercent").has_value();
    }));
}

}  // namespace
