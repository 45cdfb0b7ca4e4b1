// A fixture that plans a canary test step by step in a simulated cluster.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <sstream>
#include <string>
#include <vector>

#include "plan/canary/record.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/loadbalancer/canary_share.h"
#include "plan/objects.h"
#include "plan/simulation.h"

namespace plan_test {

// Extends Simulation with a persistent status and visitor counts, the same from both balancers.
class CanaryCluster : public testing::Test {
  protected:
    using Json = base::Json;

    static constexpr const char* kWeb =
        R"({"image":"shop:1","replicas":6,"canary":{"seconds":30}})";
    static constexpr const char* kOthers = R"({"workers":[{"name":"mail","command":["work"]}],
    "jobs":[{"name":"report","schedule":"@daily","command":["report"]}]})";

    static Json countsOf(const plan::VisitorCounts& counts) {
        return {{"visitors", counts.visitors}, {"failed", counts.failed}, {"slow", counts.slow}};
    }

    void begin(const std::string& web = kWeb, const std::string& spec = kOthers) {
        cluster_ = Simulation(app(web, spec));
        // The model's database knows no regions, so tests say which region is writable.
        cluster_.silence("database");
        steps();
        ASSERT_EQ(reason(), "Ready") << base::dumpJson(cluster_.last.status);
    }

    void release(const std::string& image) {
        auto spec = *cluster_.app.rawSpec;
        spec["web"]["image"] = image;
        cluster_.app.rawSpec = std::make_shared<const Json>(spec);
        cluster_.app.web.image = image;
        ++cluster_.app.generation;
    }

    void test(const std::string& image = "shop:2") {
        release(image);
        steps();
        ASSERT_EQ(recordedStep(), "Testing") << base::dumpJson(cluster_.last.status);
    }

    void withdraw() {
        test();
        new_ = {.visitors = 5, .failed = 4};
        old_ = {.visitors = 15};
        steps();
        ASSERT_EQ(recordedStep(), "Withdrawn");
        new_ = {};
    }

    // Runs one reconcile.
    void step() {
        if (podsReady_) {
            cluster_.mendPods(plan::kCanaryTier);
        } else {
            cluster_.breakPods(plan::kCanaryTier);
        }
        answer();
        cluster_.step();
        cluster_.app.remember(cluster_.last.status);
        for (const auto& event : cluster_.last.events) {
            events_.push_back(event.reason);
        }
        describeCanaryPods();
    }

    // Runs enough reconciles for the cluster to settle.
    void steps() {
        for (int i = 0; i < 12; ++i) {
            step();
        }
    }

    void pass(std::chrono::seconds time) {
        using namespace std::chrono_literals;
        for (; time > 0s; time -= 10s) {
            cluster_.pass(10s);
            step();
        }
        steps();
    }

    void request(const std::string& verb) {
        (*cluster_.find("Deployment",
                        "shop-canary"))["metadata"]["annotations"][plan::kCanaryRequestAnnotation] =
            verb + " " + said("release");
        steps();
    }

    std::string said(const std::string& field) const {
        return base::textAt(cluster_.last.status, "/canary/" + field);
    }
    std::string recordedStep() const { return said("step"); }
    std::string reason() const { return condition(cluster_.last, "Ready")->reason; }
    bool stalled() const { return condition(cluster_.last, "Stalled") != nullptr; }
    Json& firstPodOf(const char* tier) { return *cluster_.pods(tier).at(0); }
    std::string share() {
        return plan::annotationOf(firstPodOf(plan::kBalancerTier), plan::kShareAnnotation);
    }
    int64_t replicas(const std::string& name) {
        const auto* deployment = cluster_.find("Deployment", name);
        return deployment == nullptr ? -1 : base::intAt(*deployment, "/spec/replicas").value_or(-1);
    }
    std::string image(const std::string& name = "shop-web") {
        const auto* deployment = cluster_.find("Deployment", name);
        return deployment == nullptr
                   ? ""
                   : base::textAt(*deployment, "/spec/template/spec/containers/0/image");
    }
    // Returns the images of the web pods, the worker and the job.
    std::string images() {
        return image() + " " + image("shop-worker-mail") + " " +
               base::textAt(*cluster_.find("CronJob", "shop-job-report"),
                            "/spec/jobTemplate/spec/template/spec/containers/0/image");
    }

    virtual std::string reportOfBalancer(size_t /*index*/) {
        std::istringstream text(share());
        int64_t expiry = 0;
        int64_t percent = 0;
        char colon = 0;
        std::string skipped;
        if (text >> expiry) {
            text >> test_ >> colon >> percent >> skipped >> skipped >> draw_;
        }
        const bool inForce = expiry > std::chrono::system_clock::to_time_t(cluster_.seen.now);
        Json body{{"test", test_},
                  {"percent", inForce ? percent : 0},
                  {"servers", podsReady_ && reachable_ ? 1 : 0},
                  {"new", countsOf(new_)},
                  {"old", countsOf(old_)}};
        body["draw"] = {{"id", draw_}, {"new", countsOf(new_)}, {"old", countsOf(old_)}};
        return base::dumpJson(body);
    }

    Simulation cluster_{app()};
    plan::VisitorCounts new_;
    plan::VisitorCounts old_;
    bool podsReady_ = true;
    bool reachable_ = true;
    bool silent_ = false;
    int restarts_ = 0;
    std::vector<std::string> events_;

  private:
    // Adds a node name and a restart count to the canary pods, because the model has neither.
    void describeCanaryPods() {
        for (auto* pod : cluster_.pods(plan::kCanaryTier)) {
            (*pod)["spec"]["nodeName"] = "node-canary";
            (*pod)["status"]["containerStatuses"][0]["restartCount"] = restarts_;
        }
    }

    void answer() {
        size_t index = 0;
        for (const auto& poll : plan::pollsOf(cluster_.app, cluster_.seen)) {
            if (poll.path == "/release" && silent_) {
                cluster_.seen.answers.erase(poll.id);
            } else if (poll.path == "/release") {
                cluster_.seen.answers[poll.id] = {200, reportOfBalancer(index++)};
            }
        }
    }

    int64_t test_ = 0;
    int64_t draw_ = 0;
};

}  // namespace plan_test
