// No pod gets a copy's data before it is loaded and masked, and an expiry removes all of it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "plan/common/children.h"
#include "plan/common/copy_gate.h"
#include "plan/database/members.h"
#include "plan/database/observed.h"
#include "plan/database/settings.h"
#include "plan/opening_policies.h"
#include "plan/plan.h"

namespace {

using base::Json;
using base::textAt;
using database_test::conditionOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::IsSupersetOf;
using namespace std::chrono_literals;

constexpr const char* kClaim = "data-shop-pg-0";
constexpr const char* kMaskedStream = R"({"streamed": true, "mask": ["bin/mask"]})";

class Copy : public testing::Test {
  protected:
    // An application with every tier that could pass the data on, and a database that serves.
    void start(const std::string& copy) {
        startIsolated(copy);
        app_.copy->isolated = false;
    }

    void startIsolated(const std::string& copy) {
        app_ = database_test::app(R"({"replicas": 0, "pooler": {}, "backup": {}})",
                                  R"({"migration": {"command": ["bin/migrate"]},
            "workers": [{"name": "mail", "command": ["bin/mail"]}],
            "jobs": [{"name": "report", "schedule": "0 3 * * *", "command": ["bin/report"]}],
            "loadBalancer": {"algorithm": "RoundRobin", "exposure": "Ingress", "host": "a.example"},
            "copy": )" + copy + "}");
        app_.createdAt = "2027-01-15T07:00:00Z";
        runDatabase(true);
    }

    // running() creates every planned object, but the tests start and end the mask themselves.
    void runDatabase(bool ready) {
        seen_ = database_test::running(
            app_, {{.role = ready ? "leader" : "replica",
                    .condition = {.ready = ready, .tags = R"({"masking": "On"})"}}});
        std::erase_if(seen_.children,
                      [](const Json& one) { return plan::tierOf(one) == plan::kCopyTier; });
    }

    void primarySays(const std::string& masking, const std::string& problem = "") {
        const auto tags = base::dumpJson({{"masking", masking}, {"maskProblem", problem}});
        seen_.answers =
            database_test::running(app_, {{.role = "leader", .condition = {.tags = tags}}}).answers;
    }

    // Without the annotation that the PVC of every ready member gets.
    plan::Plan plan() const {
        auto out = plan::planApp(app_, seen_);
        std::erase_if(out.annotations, [](const auto& one) {
            return one.annotation == "scalableapp.dev/data-image";
        });
        return out;
    }
    std::string step() const { return textAt(plan().status, "/copy/step"); }
    Json& claim() { return *database_test::find(seen_, "PersistentVolumeClaim", kClaim); }
    void mark(const char* value) {
        claim()["metadata"]["annotations"][plan::kCopyAnnotation] = value;
    }

    std::set<std::string> tiers() const {
        std::set<std::string> out;
        for (const auto& intent : plan().intents) {
            out.insert(plan::tierOf(intent.object));
        }
        return out;
    }

    Json maskJob() const {
        for (const auto& intent : plan().intents) {
            if (textAt(intent.object, "/metadata/name").starts_with("shop-mask-")) {
                return intent.object;
            }
        }
        return nullptr;
    }

    void endMask(const char* how) {
        Json job = maskJob();
        job["metadata"]["uid"] = "mask-uid";
        job["status"]["conditions"] = Json::array({{{"type", how}, {"status", "True"}}});
        seen_.children.push_back(std::move(job));
        primarySays(how == std::string("Complete") ? "Off" : "On");
    }

    void applyAnnotations() {
        for (const auto& one : plan().annotations) {
            (*database_test::find(seen_, one.kind,
                                  one.name))["metadata"]["annotations"][one.annotation] = one.value;
        }
    }

    void applyIntents() {
        for (const auto& intent : plan().intents) {
            Json object = intent.object;
            const auto name = textAt(object, "/metadata/name");
            object["metadata"]["uid"] = name + "-uid";
            if (database_test::find(seen_, textAt(object, "/kind"), name) == nullptr) {
                seen_.children.push_back(std::move(object));
            }
        }
    }

    std::set<std::string> removed() const {
        std::set<std::string> out;
        for (const auto& one : plan().removals) {
            out.insert(one.kind + "/" + one.name);
        }
        return out;
    }

    std::string admittedToDatabase() const {
        const auto planned = plan();
        return base::dumpJson(*base::at(*database_test::find(planned, "NetworkPolicy", "shop-pg"),
                                        "/spec/ingress/1/from/0/podSelector/matchLabels"));
    }

    Json& addPodOf(const std::string& jobName) {
        const Json job = *database_test::find(seen_, "Job", jobName);
        Json pod = job["spec"]["template"];
        pod["kind"] = "Pod";
        pod["metadata"]["name"] = jobName + "-a";
        pod["metadata"]["ownerReferences"] =
            Json::array({{{"kind", "Job"}, {"uid", job["metadata"]["uid"]}, {"controller", true}}});
        return seen_.children.emplace_back(std::move(pod));
    }

    // Runs both Jobs of the check. The probe's pod is the last child afterwards.
    void startCheck() {
        applyIntents();
        applyIntents();
        addPodOf("shop-isolation-peer")["status"] = {{"phase", "Running"}, {"podIP", "10.0.0.9"}};
        applyIntents();
        addPodOf("shop-isolation-check");
    }

    void probeSays(const std::string& verdict) {
        (*database_test::find(seen_, "Pod",
                              "shop-isolation-check-a"))["status"]["containerStatuses"] =
            Json::array({{{"name", "probe"}, {"state", {{"terminated", {{"message", verdict}}}}}}});
    }

    std::string warnings() const {
        std::string out;
        const auto status = plan().status;
        for (const auto& one : base::arrayAt(status, "/warnings")) {
            out += textAt(one, "/tier") == "copy" ? textAt(one, "/reason") : "";
        }
        return out;
    }

    api::ScalableApp app_;
    plan::Observed seen_;
};

TEST_F(Copy, IsIsolatedByDefaultAndGetsNoDataUntilThatIsEnforced) {
    startIsolated(R"({"streamed": true})");
    EXPECT_EQ(step(), "WaitingForIsolation");
    startCheck();
    const auto& policy = *database_test::find(seen_, "NetworkPolicy", "shop-isolation");
    EXPECT_EQ(textAt(policy, "/spec/egress/2/to/0/podSelector/matchLabels/scalableapp.dev~1app"),
              "shop");
    EXPECT_EQ(textAt(seen_.children.back(), "/spec/containers/0/command/7"), "10.0.0.9");
    EXPECT_EQ(step(), "WaitingForIsolation");
    EXPECT_THAT(removed(), IsEmpty());
    for (const std::string verdict : {"NotEnforced", "Unknown"}) {
        probeSays(verdict);
        EXPECT_EQ(step(), "WaitingForIsolation");
        EXPECT_EQ(conditionOf(plan(), "Stalled"), "Isolation" + verdict);
        EXPECT_THAT(conditionOf(plan(), "Stalled", "message"), HasSubstr("--allow-egress"));
    }
    app_.copy->isolated = false;
    EXPECT_EQ(step(), "WaitingForData");
    EXPECT_THAT(removed(), Contains("NetworkPolicy/shop-isolation"));

    app_.remember(plan().status);
    app_.copy->isolated.reset();
    probeSays("Enforced");
    EXPECT_EQ(step(), "WaitingForData");
    EXPECT_THAT(removed(), ElementsAre("Job/shop-isolation-peer"));
}

TEST_F(Copy, WaitsWhileAnotherPolicyOpensItAndIsWarnedOfALaterOne) {
    startIsolated("{}");
    startCheck();
    probeSays("Enforced");
    seen_.environment.openingPolicies = {"mail"};
    EXPECT_EQ(conditionOf(plan(), "Stalled"), "IsolationOpened");
    EXPECT_THAT(conditionOf(plan(), "Stalled", "message"), HasSubstr("NetworkPolicy mail"));
    EXPECT_THAT(plan().annotations, IsEmpty());
    EXPECT_LE(plan().requeueAfter.value_or(1h), 10s);

    seen_.environment.openingPolicies.clear();
    seen_.environment.policiesProblem = "Forbidden";
    EXPECT_EQ(conditionOf(plan(), "CopyReady"), "IsolationUnknown");
    EXPECT_THAT(plan().annotations, IsEmpty());

    seen_.environment.policiesProblem.clear();
    applyAnnotations();
    EXPECT_EQ(step(), "Released");
    EXPECT_EQ(warnings(), "");
    seen_.environment.openingPolicies = {"mail"};
    EXPECT_EQ(step(), "Released");
    EXPECT_EQ(warnings(), "IsolationOpened");
}

TEST_F(Copy, WithoutADatabaseStartsNothingUntilItsIsolationIsEnforced) {
    startIsolated("{}");
    app_.database.reset();
    app_.migration.reset();
    seen_.children.clear();
    startCheck();
    probeSays("NotEnforced");
    app_.remember(plan().status);
    EXPECT_THAT(tiers(), ElementsAre("copy"));
    EXPECT_EQ(conditionOf(plan(), "Stalled"), "IsolationNotEnforced");
    probeSays("Enforced");
    EXPECT_LE(plan().requeueAfter.value_or(1h), 1s);
    app_.remember(plan().status);
    EXPECT_THAT(tiers(), Contains("web"));
    EXPECT_EQ(step(), "Released");
}

TEST_F(Copy, FromBeforeTheDefaultStaysWithoutIsolation) {
    start("{}");
    applyAnnotations();
    applyIntents();
    app_.copy->isolated.reset();
    app_.status.copy = api::CopyStatus{.step = api::CopyStep::Released};
    for (int plans = 0; plans < 2; ++plans) {
        EXPECT_EQ(step(), "Released");
        EXPECT_THAT(tiers(), testing::Not(Contains("copy")));
        app_.remember(plan().status);
    }
}

TEST_F(Copy, IsOpenedOnlyByAPolicyThatLetsOneOfItsProgramsOut) {
    startIsolated("{}");
    app_.workers[0].overrides.labels.push_back({.name = "sends", .value = "mail"});
    const auto opens = [&](const std::string& pods, const std::string& rules,
                           const std::string& accepted = "") {
        Json policy{{"metadata", {{"name", "other"}}}};
        policy["metadata"]["annotations"][plan::kOpensCopiesAnnotation] = accepted;
        policy["spec"] =
            base::parseJson(R"({"policyTypes": ["Egress"], "podSelector": {"matchLabels": {)" +
                            pods + R"(}}, "egress": [)" + rules + "]}")
                .value();
        return !plan::policiesThatOpen(app_, {policy}).empty();
    };
    for (const char* rule :
         {"{}", R"({"ports": [{"port": 53}, {"port": 443}]})",
          R"({"ports": [{"port": 53, "endPort": 443}]})", R"({"ports": [{"protocol": "TCP"}]})",
          R"({"to": [{"ipBlock": {"cidr": "192.0.2.0/24"}}]})", R"({"to": [{"podSelector": {}}]})",
          R"({"to": [{"namespaceSelector": {},
                      "podSelector": {"matchLabels": {"scalableapp.dev/app": "shop"}}}]})"}) {
        EXPECT_TRUE(opens("", rule)) << rule;
    }
    for (const char* rule :
         {"", R"({"ports": [{"port": 53}]})",
          R"({"to": [{"podSelector": {"matchLabels": {"scalableapp.dev/app": "shop"}}}]})"}) {
        EXPECT_FALSE(opens("", rule)) << rule;
    }
    for (const std::string tier : {"web", "workers", "jobs", "migration", "copy", "run"}) {
        EXPECT_TRUE(opens(R"("scalableapp.dev/tier": ")" + tier + "\"", "{}")) << tier;
    }
    EXPECT_TRUE(opens(R"("sends": "mail")", "{}"));
    EXPECT_FALSE(opens(R"("scalableapp.dev/tier": "database")", "{}"));
    EXPECT_FALSE(opens(R"("scalableapp.dev/app": "other")", "{}"));
    EXPECT_FALSE(opens("", "{}", "true"));

    applyIntents();
    EXPECT_THAT(plan::policiesThatOpen(
                    app_, {*database_test::find(seen_, "NetworkPolicy", "shop-isolation"),
                           *database_test::find(seen_, "NetworkPolicy", "shop-isolation-check")}),
                IsEmpty());
}

TEST_F(Copy, StaysClosedIfThePrimaryRefusesAMaskThatHasSucceeded) {
    start(R"({"mask": ["bin/mask"]})");
    endMask("Complete");
    primarySays("Failed", "the mask changed no row");
    EXPECT_EQ(conditionOf(plan(), "Stalled"), "MaskFailed");
    EXPECT_THAT(conditionOf(plan(), "CopyReady", "message"), HasSubstr("changed no row"));
    EXPECT_EQ(base::boolAt(plan().status, "/copy/masked"), false);
    EXPECT_THAT(plan().annotations, IsEmpty());

    app_.copy->mask = {"bin/mask", "--all"};
    EXPECT_EQ(step(), "Masking");
}

TEST_F(Copy, HasOnlyItsServersUntilTheDataIsLoadedAndMasked) {
    start(kMaskedStream);
    EXPECT_EQ(step(), "WaitingForData");
    EXPECT_THAT(conditionOf(plan(), "Ready", "message"), HasSubstr("--load"));
    EXPECT_THAT(tiers(), ElementsAre("database"));

    mark(plan::kCopyLoaded);
    EXPECT_EQ(step(), "Masking");
    EXPECT_THAT(tiers(), ElementsAre("copy", "database"));
    EXPECT_EQ(textAt(maskJob(), "/spec/template/spec/containers/0/command/0"), "bin/mask");
    EXPECT_THAT(base::dumpJson(maskJob()), testing::Not(HasSubstr("shop-pooler")));
    EXPECT_THAT(admittedToDatabase(), HasSubstr(R"("scalableapp.dev/tier":"copy")"));
    EXPECT_THAT(plan().annotations, IsEmpty());

    endMask("Complete");
    EXPECT_THAT(tiers(), ElementsAre("database"));
    applyAnnotations();
    EXPECT_EQ(step(), "Released");
    EXPECT_EQ(conditionOf(plan(), "CopyReady", "message"), "masked");
    EXPECT_THAT(tiers(), IsSupersetOf({"backup", "exposure", "migration", "pooler"}));
    EXPECT_EQ(admittedToDatabase(), R"({"scalableapp.dev/app":"shop"})");
    EXPECT_THAT(plan().annotations, IsEmpty());
}

TEST_F(Copy, MasksOnlyWhileThePrimaryHidesNoRows) {
    const auto asksForMasking = [&] {
        const auto db = plan::clusterOf(app_);
        return plan::wantedSettings(db, seen_, plan::databaseCluster(db, seen_), Json::object())
                   .dump()
                   .find("masking") != std::string::npos;
    };
    start(kMaskedStream);
    primarySays("Off");
    EXPECT_FALSE(asksForMasking()) << "it has no rows to count yet";
    mark(plan::kCopyLoaded);
    EXPECT_THAT(database_test::settingsSent(plan()).dump(), HasSubstr("masking"));
    EXPECT_TRUE(maskJob().is_null());
    primarySays("");
    EXPECT_TRUE(maskJob().is_null()) << "no report is no consent";

    primarySays("On");
    ASSERT_FALSE(maskJob().is_null());
    endMask("Complete");
    primarySays("On");
    EXPECT_FALSE(asksForMasking());
    EXPECT_EQ(step(), "Masking") << "the application needs its policies back";
    EXPECT_THAT(plan().annotations, IsEmpty());
    primarySays("Off");
    applyAnnotations();
    EXPECT_EQ(step(), "Released");
}

TEST_F(Copy, DoesNotMaskBeforeItsDatabaseServes) {
    start(R"({"mask": ["bin/mask"]})");
    ASSERT_EQ(step(), "Masking");
    runDatabase(false);
    EXPECT_EQ(step(), "WaitingForServers");
    EXPECT_THAT(tiers(), ElementsAre("database"));
}

TEST_F(Copy, StaysClosedAfterAFailedMaskUntilAnotherSucceeds) {
    start(R"({"mask": ["bin/mask"]})");
    const auto first = textAt(maskJob(), "/metadata/name");
    endMask("Failed");
    EXPECT_EQ(conditionOf(plan(), "CopyReady"), "MaskFailed");
    EXPECT_EQ(conditionOf(plan(), "Stalled"), "MaskFailed");
    EXPECT_THAT(tiers(), ElementsAre("database"));
    EXPECT_THAT(plan().annotations, IsEmpty());
    EXPECT_THAT(removed(), IsEmpty());

    app_.copy->mask = {"bin/mask", "--all"};
    EXPECT_EQ(step(), "Masking");
    EXPECT_THAT(removed(), ElementsAre("Job/" + first));
}

TEST_F(Copy, GoesByItsVolumeAndNotByItsStatus) {
    start(R"({"mask": ["bin/mask"]})");
    endMask("Complete");
    applyAnnotations();
    applyIntents();
    const auto released = plan().status;
    EXPECT_EQ(step(), "Released") << "without a status";

    // The members restore the unmasked backup into a new PVC.
    app_.remember(released);
    claim()["metadata"].erase("annotations");
    claim()["metadata"]["uid"] = "another";
    primarySays("On");
    EXPECT_EQ(step(), "Masking");
    EXPECT_FALSE(maskJob().is_null());
    EXPECT_THAT(removed(), IsSupersetOf({"Deployment/shop-pooler", "Service/shop"}));
}

TEST_F(Copy, MasksDataThatWasReleasedWithoutAMask) {
    start(kMaskedStream);
    mark(plan::kCopyReleased);
    EXPECT_EQ(step(), "Masking");
}

TEST_F(Copy, WaitsForThePluginButNotForever) {
    start("{}");
    claim()["metadata"]["annotations"][plan::kCopyHoldAnnotation] =
        base::formatTime(seen_.now + 2s);
    EXPECT_EQ(step(), "Releasing");
    EXPECT_THAT(plan().annotations, IsEmpty());
    EXPECT_LE(plan().requeueAfter.value_or(1h), 3s);
    seen_.now += 3s;
    applyAnnotations();
    EXPECT_EQ(conditionOf(plan(), "CopyReady", "message"), "not masked");
}

TEST_F(Copy, LosesItsPodsAndVolumesAtTheExpiry) {
    start(R"({"expiresAt": "2027-01-15T08:00:02Z"})");
    applyAnnotations();
    applyIntents();
    Json ofBackups = claim();
    ofBackups["metadata"]["name"] = "data-shop-backup-0";
    ofBackups["metadata"]["labels"]["scalableapp.dev/tier"] = "backup";
    seen_.children.push_back(ofBackups);
    EXPECT_THAT(removed(), IsEmpty());
    EXPECT_LE(plan().requeueAfter.value_or(1h), 3s);

    seen_.now += 2s;
    EXPECT_THAT(tiers(), IsEmpty());
    EXPECT_THAT(plan().secrets, IsEmpty());
    for (const auto& child : seen_.children) {
        if (child.at("kind") != "Pod") {
            EXPECT_THAT(removed(),
                        Contains(textAt(child, "/kind") + "/" + textAt(child, "/metadata/name")));
        }
    }
    seen_.children.clear();
    EXPECT_THAT(tiers(), IsEmpty());
    EXPECT_EQ(conditionOf(plan(), "Ready"), "Expired");
    EXPECT_EQ(conditionOf(plan(), "Expired", "status"), "True");
}

TEST_F(Copy, NeitherUsesNorDeletesTheVolumesOfAnEarlierApplication) {
    start(R"({"expiresAt": "2027-01-15T08:00:02Z", "mask": ["bin/mask"]})");
    claim()["metadata"]["creationTimestamp"] = "2026-06-01T00:00:00Z";
    seen_.children = {Json(claim())};
    EXPECT_EQ(conditionOf(plan(), "Stalled"), "VolumesExist");
    EXPECT_THAT(tiers(), IsEmpty());
    seen_.now += 1h;
    EXPECT_EQ(step(), "Expired");
    EXPECT_THAT(removed(), IsEmpty());
}

TEST_F(Copy, TellsItsMembersToDetachFromTheSource) {
    start("{}");
    const auto members = [&] {
        return base::dumpJson(*database_test::find(plan(), "StatefulSet", "shop-pg"));
    };
    EXPECT_THAT(members(), HasSubstr("SCALABLEAPP_COPY"));
    app_.copy.reset();
    seen_.children.clear();
    EXPECT_THAT(members(), testing::Not(HasSubstr("SCALABLEAPP_COPY")));
}

}  // namespace
