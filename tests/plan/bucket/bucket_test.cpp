#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace {

using base::Json;
using base::textAt;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* kOwn = R"({"bucket":{}})";
constexpr const char* kExternal = R"({"bucket":{"external":{"secretName":"files"}}})";
constexpr const char* kPublic = R"({"bucket":{},"loadBalancer":{"algorithm":"RoundRobin",
    "exposure":"Ingress","host":"shop.example","tlsSecretName":"tls"}})";

api::ScalableApp shopWithBucket(const std::string& spec) {
    return plan_test::app(R"({"image":"shop:1"})", spec);
}

plan::Plan firstBucketPlan(const std::string& spec) {
    return plan::planApp(shopWithBucket(spec), {.children = {}, .now = plan_test::clockStart()});
}

Json intentOf(const plan::Plan& plan, const std::string& kind, const std::string& name) {
    for (const auto& intent : plan.intents) {
        if (textAt(intent.object, "/kind") == kind &&
            textAt(intent.object, "/metadata/name") == name) {
            return intent.object;
        }
    }
    return Json::object();
}

// The values that the web pods get, by variable; of an external Secret, its name and the key.
std::map<std::string, std::string> variablesOf(const plan::Plan& plan) {
    std::map<std::string, std::string> out;
    const Json web = intentOf(plan, "Deployment", "shop-web");
    for (const auto& one : base::arrayAt(web, "/spec/template/spec/containers/0/env")) {
        const auto secret = textAt(one, "/valueFrom/secretKeyRef/name");
        const auto key = "/" + textAt(one, "/valueFrom/secretKeyRef/key");
        if (secret.empty()) {
            continue;
        }
        auto& value = out[textAt(one, "/name")] = secret + key;
        for (const auto& made : plan.secrets) {
            if (textAt(made.object, "/metadata/name") == secret) {
                value = textAt(made.object, "/stringData" + key);
            }
        }
    }
    return out;
}

std::vector<std::string> reasonsOfWarnings(const plan::Plan& plan) {
    std::vector<std::string> out;
    for (const auto& warning : base::arrayAt(plan.status, "/warnings")) {
        out.push_back(textAt(warning, "/reason"));
    }
    return out;
}

TEST(BucketBinding, HasSixVariablesAndTheirFiles) {
    const auto plan = firstBucketPlan(kOwn);
    const std::map<std::string, std::string> expected{
        {"BUCKET_ENDPOINT", "http://shop-bucket.ns.svc:7070"},
        {"BUCKET_NAME", "uploads"},
        {"BUCKET_REGION", "auto"},
        {"BUCKET_ACCESS_KEY_ID", "application"},
        {"BUCKET_SECRET_ACCESS_KEY", "${password:bucket}"},
        {"BUCKET_URL", "http://shop-bucket.ns.svc:7070/uploads"}};
    EXPECT_EQ(variablesOf(plan), expected);
    const auto web = base::dumpJson(intentOf(plan, "Deployment", "shop-web"));
    EXPECT_THAT(web, HasSubstr("/bindings/bucket"));
    EXPECT_THAT(web, Not(HasSubstr("AWS_")));
}

TEST(BucketBinding, HasThePublicUrlOnlyBehindALastingLoadBalancer) {
    EXPECT_EQ(variablesOf(firstBucketPlan(kPublic))["BUCKET_URL"], "https://shop.example/uploads");
    const auto plan = firstBucketPlan(R"({"bucket":{},"maintenance":{"enabled":true},
        "loadBalancer":{"exposure":"Ingress","host":"shop.example"}})");
    EXPECT_EQ(textAt(plan.status, "/bucket/url"), "http://shop-bucket.ns.svc:7070/uploads");
    EXPECT_THAT(reasonsOfWarnings(plan), testing::Contains("BucketNotServed"));
}

TEST(BucketBinding, CanHaveThePublicEndpointWithTheTlsOfThePlatform) {
    const auto plan = firstBucketPlan(R"({"bucket":{"publicEndpoint":true},"loadBalancer":{
        "algorithm":"RoundRobin","exposure":"Ingress","host":"shop.example","externalTLS":true}})");
    EXPECT_EQ(variablesOf(plan)["BUCKET_ENDPOINT"], "https://shop.example");
    EXPECT_EQ(variablesOf(plan)["BUCKET_URL"], "https://shop.example/uploads");
    EXPECT_NE(textAt(plan.status, "/bucket/secretName"),
              textAt(firstBucketPlan(kPublic).status, "/bucket/secretName"));
    const auto withoutHost = firstBucketPlan(R"({"bucket":{"publicEndpoint":true}})");
    EXPECT_EQ(variablesOf(withoutHost)["BUCKET_ENDPOINT"], "http://shop-bucket.ns.svc:7070");
    EXPECT_THAT(reasonsOfWarnings(withoutHost), testing::Contains("BucketNotServed"));
}

class OwnBucket : public testing::Test {
  protected:
    OwnBucket() : app_(shopWithBucket(kOwn)), seen_(plan_test::seenAfter(app_)) {
        auto& set = *plan_test::find(seen_, "StatefulSet", "shop-bucket");
        set["metadata"]["generation"] = 1;
        set["status"] = {{"observedGeneration", 1}, {"replicas", 1},
                         {"readyReplicas", 1},      {"updatedReplicas", 1},
                         {"updateRevision", "one"}, {"currentRevision", "one"}};
        Json pod = *base::parseJson(R"({"apiVersion":"v1","kind":"Pod",
            "metadata":{"name":"shop-bucket-0","namespace":"ns","uid":"pod-uid",
              "labels":{"scalableapp.dev/app":"shop","scalableapp.dev/tier":"bucket",
                        "controller-revision-hash":"one"},
              "ownerReferences":[{"kind":"StatefulSet","uid":"shop-bucket-uid","controller":true}]},
            "status":{"phase":"Running","podIP":"127.0.0.9",
              "conditions":[{"type":"Ready","status":"True"}],
              "containerStatuses":[{"name":"bucket","ready":true,"state":{"running":{}}}]}})");
        seen_.children.push_back(std::move(pod));
    }

    // As a reconcile does, with the status remembered afterwards.
    plan::Plan reconcile(const std::string& answer = R"({"usedPercent":5,"synchronous":true})") {
        seen_.answers.clear();
        for (const auto& poll : plan::pollsOf(app_, seen_)) {
            if (poll.tier == "bucket" && !answer.empty()) {
                seen_.answers[poll.id] = {.status = 200, .body = answer};
            }
        }
        auto plan = plan::planApp(app_, seen_);
        app_.remember(plan.status);
        plan_test::remember(app_, plan);
        return plan;
    }

    Json& pod() { return *plan_test::find(seen_, "Pod", "shop-bucket-0"); }
    Json runningTemplate() {
        return (*plan_test::find(seen_, "StatefulSet", "shop-bucket"))["spec"]["template"];
    }
    static Json templateIn(const plan::Plan& plan) {
        return intentOf(plan, "StatefulSet", "shop-bucket")["spec"]["template"];
    }

    api::ScalableApp app_;
    plan::Observed seen_;
};

TEST_F(OwnBucket, IsReadyAndASinglePointOfFailure) {
    const auto plan = reconcile();
    EXPECT_EQ(plan_test::condition(plan, "Ready")->status, "True");
    EXPECT_EQ(plan_test::condition(plan, "BucketReady")->status, "True");
    EXPECT_THAT(base::dumpJson(plan.status["singlePointsOfFailure"]),
                HasSubstr("use `bucket.external`"));
    EXPECT_THAT(plan.secrets, IsEmpty());
    EXPECT_THAT(plan.removals, IsEmpty());
    EXPECT_THAT(reasonsOfWarnings(plan), IsEmpty());
}

TEST_F(OwnBucket, AdmitsTheApplicationToS3AndTheOperatorToItsStatus) {
    const Json policy = intentOf(reconcile(), "NetworkPolicy", "shop-bucket");
    EXPECT_EQ(base::intAt(policy, "/spec/ingress/1/ports/0/port"), 7070);
    EXPECT_EQ(textAt(policy, "/spec/ingress/1/from/0/podSelector/matchLabels/scalableapp.dev~1app"),
              "shop");
    EXPECT_EQ(base::intAt(policy, "/spec/ingress/2/ports/0/port"), 8008);
    EXPECT_EQ(base::arrayAt(policy, "/spec/ingress").size(), 3U);
}

TEST_F(OwnBucket, WarnsOnceBeforeItIsFull) {
    EXPECT_THAT(reasonsOfWarnings(reconcile(R"({"usedPercent":75})")), IsEmpty());
    const auto first = reconcile(R"({"usedPercent":80})");
    EXPECT_THAT(reasonsOfWarnings(first), ElementsAre("VolumeAlmostFull"));
    ASSERT_EQ(first.events.size(), 1U);
    EXPECT_THAT(first.events[0].note, HasSubstr("raise `bucket.storage.sizeGiB`"));
    EXPECT_EQ(plan_test::condition(first, "Ready")->status, "True");
    EXPECT_THAT(reconcile(R"({"usedPercent":80})").events, IsEmpty());
    EXPECT_EQ(reconcile("").status, first.status);
}

TEST_F(OwnBucket, IsNotReadyWhileFull) {
    const auto* ready = plan_test::condition(reconcile(R"({"usedPercent":100})"), "Ready");
    EXPECT_EQ(ready->reason, "VolumeFull");
    EXPECT_THAT(ready->message, HasSubstr("raise `bucket.storage.sizeGiB`"));
    EXPECT_EQ(plan_test::condition(reconcile(), "Ready")->status, "True");
}

TEST_F(OwnBucket, ReportsAnUnsuitableFileSystem) {
    EXPECT_THAT(reasonsOfWarnings(reconcile(R"({"usedPercent":0,"synchronous":false})")),
                ElementsAre("UploadsNotSynced"));
    pod()["status"]["conditions"][0]["status"] = "False";
    pod()["status"]["containerStatuses"][0]["ready"] = false;
    const auto plan = reconcile(R"({"usedPercent":0,"problem":"no extended attributes"})");
    EXPECT_THAT(plan_test::condition(plan, "Ready")->message,
                HasSubstr("VolumeUnusable \"data-shop-bucket-0\": no extended attributes"));
}

TEST_F(OwnBucket, ServesWithAFailingSidecarButNotOnALostNode) {
    pod()["status"]["conditions"][0]["status"] = "False";
    EXPECT_EQ(plan_test::condition(reconcile(), "BucketReady")->status, "False");
    pod()["status"]["containerStatuses"].push_back({{"name", "backup"}, {"ready", false}});
    EXPECT_EQ(plan_test::condition(reconcile(), "BucketReady")->status, "True");
}

TEST_F(OwnBucket, ANewHostGetsANewSecretAndRestartsNoGateway) {
    const auto before = textAt(reconcile().status, "/bucket/secretName");
    app_ = shopWithBucket(kPublic);
    const auto plan = reconcile();
    ASSERT_EQ(plan.secrets.size(), 1U);
    EXPECT_NE(textAt(plan.secrets[0].object, "/metadata/name"), before);
    EXPECT_EQ(templateIn(plan), runningTemplate());
}

TEST_F(OwnBucket, ANewPathReplacesThePodAndKeepsTheVolume) {
    app_ = shopWithBucket(R"({"bucket":{"path":"/media"}})");
    const auto plan = reconcile();
    EXPECT_EQ(variablesOf(plan)["BUCKET_NAME"], "media");
    EXPECT_THAT(base::dumpJson(templateIn(plan)), HasSubstr("\"media\""));
    EXPECT_THAT(plan.removals, IsEmpty());
    (*plan_test::find(seen_, "StatefulSet", "shop-bucket"))["status"]["updateRevision"] = "two";
    const auto next = reconcile();
    ASSERT_EQ(next.removals.size(), 1U);
    EXPECT_EQ(next.removals[0].name, "shop-bucket-0");
}

TEST_F(OwnBucket, ANewImageWaitsForARestartUnlessThePodNeverRan) {
    seen_.environment.bucketImage = "scalableapp-bucket:next";
    const auto plan = reconcile();
    EXPECT_EQ(templateIn(plan), runningTemplate());
    EXPECT_THAT(plan_test::condition(plan, "RestartPending")->message, HasSubstr("--tier bucket"));
    app_ = shopWithBucket(kOwn);
    (*plan_test::find(seen_, "StatefulSet", "shop-bucket"))["status"]["readyReplicas"] = 0;
    EXPECT_EQ(textAt(templateIn(reconcile("")), "/spec/containers/0/image"),
              "scalableapp-bucket:next");
}

TEST_F(OwnBucket, PublicPrefixesReachARunningPod) {
    app_ = shopWithBucket(R"({"bucket":{"publicPrefixes":["media/"]}})");
    EXPECT_EQ(textAt(templateIn(reconcile()), "/spec/containers/0/env/0/value"), R"(["media/"])");
}

TEST_F(OwnBucket, WarnsOfARestoreThatDidNotFinish) {
    EXPECT_THAT(reasonsOfWarnings(reconcile(R"({"usedPercent":5,"restoreUnfinished":true})")),
                ElementsAre("RestoreUnfinished"));
}

TEST_F(OwnBucket, ItsVolumeGrows) {
    seen_.children.push_back(*base::parseJson(R"({"apiVersion":"v1","kind":"PersistentVolumeClaim",
        "metadata":{"name":"data-shop-bucket-0","namespace":"ns","uid":"claim-uid",
          "labels":{"scalableapp.dev/app":"shop","scalableapp.dev/tier":"bucket"}},
        "spec":{"resources":{"requests":{"storage":"10Gi"}}},"status":{"phase":"Bound"}})"));
    app_ = shopWithBucket(R"({"bucket":{"storage":{"sizeGiB":20}}})");
    const auto plan = reconcile();
    ASSERT_EQ(plan.patches.size(), 1U);
    EXPECT_THAT(base::dumpJson(plan.patches[0].operations), HasSubstr("20Gi"));
}

TEST(BucketVolume, FollowsTheDeletionPolicy) {
    const auto policyOf = [](const std::string& spec) {
        return textAt(intentOf(firstBucketPlan(spec), "StatefulSet", "shop-bucket"),
                      "/spec/persistentVolumeClaimRetentionPolicy/whenDeleted");
    };
    EXPECT_EQ(policyOf(kOwn), "Retain");
    EXPECT_EQ(policyOf(R"({"bucket":{},"deletionPolicy":"Delete"})"), "Delete");
}

TEST(ExternalBucket, IsOnlyBound) {
    const auto plan = firstBucketPlan(kExternal);
    EXPECT_EQ(variablesOf(plan)["BUCKET_SECRET_ACCESS_KEY"], "files/secret-access-key");
    EXPECT_EQ(variablesOf(plan).size(), 6U);
    EXPECT_THAT(plan.secrets, IsEmpty());
    EXPECT_TRUE(plan_test::object(plan, "StatefulSet").is_null());
    EXPECT_THAT(base::dumpJson(plan.status), Not(HasSubstr("the only pod")));
}

TEST(ExternalBucket, NamesWhatItsSecretLacks) {
    const auto app = shopWithBucket(kExternal);
    const auto causeWith = [&](const std::string& waiting, const std::string& event) {
        auto seen = plan_test::seenAfter(app, 0);
        auto& pod = *plan_test::find(seen, "Pod");
        pod["status"]["phase"] = "Pending";
        pod["status"]["containerStatuses"][0]["state"] = {
            {"waiting", {{"reason", "CreateContainerConfigError"}, {"message", waiting}}}};
        pod["events"].push_back({{"reason", "FailedMount"}, {"message", event}});
        return plan_test::condition(plan::planApp(app, seen), "Ready")->message;
    };
    EXPECT_THAT(causeWith("", R"(MountVolume.SetUp failed : secret "files" not found)"),
                HasSubstr("bucket: SecretMissing \"files\"; create it with the keys `endpoint`, "
                          "`name`, `region`, `access-key-id`, `secret-access-key`, `url`"));
    EXPECT_THAT(causeWith("couldn't find key region in Secret ns/files", ""),
                HasSubstr("bucket: SecretKeyMissing \"files\": it has no key `region`"));
    EXPECT_THAT(causeWith("couldn't find key url in Secret ns/files-of-others", ""),
                testing::StartsWith("web:"));
}

}  // namespace
