// `copy --apply` and `--load`, with a cluster and a kubectl that answer as the test says.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "cli/stub_cluster.h"
#include "plan/plan.h"

namespace {

using base::Json;
using base::textAt;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const std::string kApps = "/apis/scalableapp.dev/v1alpha1/namespaces/review/scalableapps";
const std::string kJobs = "/apis/batch/v1/namespaces/ns/jobs";
const std::string kReview = "/api/v1/namespaces/review/";
const std::string kClaim = kReview + "persistentvolumeclaims/data-pr-pg-0";

// The loader succeeds only if the dump's bytes arrive. INTERRUPT makes the dump press Ctrl-C.
constexpr const char* kKubectl = R"sh(#!/bin/sh
case "$*" in
    *--namespace=ns*restorer*"copies.dump app") [ -z "$INTERRUPT" ] || { kill -INT $PPID; exec sleep 30; }
        printf rows; echo '{"done": true, "backup": "20270115F"}' >&2 ;;
    *--namespace=review*" -i pr-pg-0"*copies.load) [ "$(cat)" = rows ] &&
        echo '{"done": true, "sizeMiB": 7, "leftOut": ["the event trigger audit in app"]}' >&2 ;;
    *"copies.locks app") echo watching >&2; cat
        echo '{"done": true, "gaps": [], "locks": [{"database": "app", "table": "orders", "mode": "ShareLock", "blocks": "writes", "milliseconds": 2500}]}' >&2 ;;
    *copies.mask) [ "$CHANGED" != unknown ] &&
        echo '{"done": true, "warnings": [], "tables": [{"database": "app", "table": "users", "rows": 100, "changed": 98}]}' >&2 ;;
    *) exit 1 ;;
esac
)sh";

Json json(const std::string& text) {
    return base::parseJson(text).value();
}

cli_test::StubAnswer listOf(const std::vector<Json>& items) {
    return {200, {{"metadata", {{"resourceVersion", "1"}}}, {"items", items}}};
}

Json named(const std::string& name, const std::string& space = "review") {
    return {{"metadata",
             {{"name", name},
              {"namespace", space},
              {"uid", name + "-uid"},
              {"creationTimestamp", "2027-01-15T08:00:00Z"}}}};
}

Json servingPod(const std::string& name) {
    Json out = named(name);
    out["spec"] = json(R"({"containers": [{"name": "task"}]})");
    out["status"] = json(R"({"phase": "Running", "podIP": "10.0.0.1",
        "conditions": [{"type": "Ready", "status": "True"}],
        "containerStatuses": [{"name": "task", "state": {"terminated": {"exitCode": 3,
            "startedAt": "2027-01-15T08:01:00Z", "finishedAt": "2027-01-15T08:01:04Z"}}}]})");
    return out;
}

Json application(const std::string& name, const std::string& space) {
    Json out = named(name, space);
    out["apiVersion"] = api::kApiVersion;
    out["kind"] = api::kKind;
    out["spec"] = json(R"({"web": {"image": "shop:1"}, "database": {"backup": {}},
                           "migration": {"command": ["bin/migrate"]}})");
    return out;
}

cli_test::StubAnswer copyAt(const std::string& step, const char* conditions = "[]") {
    Json out = application("pr", "review");
    out["spec"]["copy"] = json(R"({"streamed": true, "mask": ["bin/mask"]})");
    out["status"] = {{"copy", {{"step", step}, {"masked", step == "Released"}, {"job", "pr-mask"}}},
                     {"conditions", json(conditions)}};
    return {200, out};
}

cli_test::StubAnswer readyCopy() {
    return copyAt("Released", R"([{"type": "Ready", "status": "True"},
                                  {"type": "Migrated", "status": "True"}])");
}

class CopyVerb : public testing::Test {
  protected:
    void SetUp() override {
        folder_ = testing::TempDir() + "copy-verb-XXXXXX";
        ASSERT_NE(mkdtemp(folder_.data()), nullptr);
        std::ofstream(folder_ + "/kubectl") << kKubectl;
        std::filesystem::permissions(folder_ + "/kubectl", std::filesystem::perms::owner_all);
        const Json source = application("shop", "ns");
        cluster_.answer(cli_test::kShopPath, {{200, source}});
        for (const auto& intent : plan::objectsOf(api::parseScalableApp(source).value()).intents) {
            if (textAt(intent.object, "/metadata/name") == "shop-rehearsal") {
                cluster_.answer("/apis/batch/v1/namespaces/ns/cronjobs/shop-rehearsal",
                                {{200, intent.object}});
            }
        }
        cluster_.answer(kJobs, {{201, named("shop-copy-a", "ns")}});
        cluster_.answer("/api/v1/namespaces/ns/pods", {listOf({servingPod("restorer")})});
        cluster_.answer(kApps, {copyAt("")});
        cluster_.answer(kReview + "pods", {listOf({servingPod("pr-pg-0")})});
        Json endpoints = named("pr-pg-rw");
        endpoints["subsets"] = json(R"([{"addresses": [{"ip": "10.0.0.1"}]}])");
        cluster_.answer(kReview + "endpoints/pr-pg-rw", {{200, endpoints}});
        cluster_.answer(kClaim, {{200, named("data-pr-pg-0")}});
    }

    void TearDown() override { std::filesystem::remove_all(folder_); }

    // It has a PVC for so many looks, after the first one.
    void hasClaimFor(size_t looks) {
        std::vector<cli_test::StubAnswer> answers(looks + 2, listOf({named("data-pr-pg-0")}));
        answers.front() = answers.back() = listOf({});
        cluster_.answer(kReview + "persistentvolumeclaims", answers);
    }

    e2e::RunResult copy(std::vector<std::string> args, const std::string& variable = "INTERRUPT=") {
        args.insert(args.begin(), {"copy", "shop", "--name", "pr", "--to-namespace", "review"});
        auto line = cluster_.commandLine(args);
        line.insert(line.begin(), {"/usr/bin/env", "PATH=" + folder_ + ":/usr/bin:/bin", variable});
        return e2e::run(line);
    }

    // Without dry runs.
    std::vector<std::string> writes() const {
        std::vector<std::string> out;
        for (const auto& request : cluster_.requests()) {
            if (request.method != "GET" && request.target.find("dryRun") == std::string::npos) {
                out.push_back(request.method + " " +
                              request.target.substr(0, request.target.find('?')));
            }
        }
        return out;
    }

    Json bodyOf(size_t write) const {
        auto requests = cluster_.requests();
        std::erase_if(requests, [](const support::StubRequest& one) {
            return one.method == "GET" || one.target.find("dryRun") != std::string::npos;
        });
        return json(requests.at(write).body);
    }

    cli_test::StubCluster cluster_;
    std::string folder_;
};

TEST_F(CopyVerb, PrintsAManifestAndChangesNothing) {
    const auto result = copy({"--with", "jobs,zones", "--env", "A=b,c", "--expires", "3d"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("#   - backups: --with backups\n"));
    EXPECT_THAT(result.out, HasSubstr("copy shop -n ns --name pr --to-namespace review --load\n"));
    EXPECT_THAT(result.out, HasSubstr("streamed: true"));
    EXPECT_THAT(result.out, HasSubstr("b,c"));
    EXPECT_THAT(result.out, HasSubstr("isolated: true"));
    EXPECT_THAT(copy({"--isolate"}).out, HasSubstr("isolated: true"));
    EXPECT_THAT(copy({"--allow-egress"}).err, HasSubstr("addresses in the data"));
    EXPECT_NE(copy({"--allow-egress", "--isolate"}).exitCode, 0);
    EXPECT_THAT(copy({"--mask", ""}).err, HasSubstr("--mask is empty"));
    EXPECT_THAT(writes(), IsEmpty());
}

TEST_F(CopyVerb, StreamsTheDataAndReportsTheMigration) {
    cluster_.answer(kApps + "/pr",
                    {{404}, copyAt("WaitingForData"), copyAt("Releasing"), readyCopy()});
    hasClaimFor(3);
    const auto result = copy({"--mask", "bin/mask", "--apply"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("the event trigger audit in app"));
    EXPECT_THAT(result.out, HasSubstr("the backup 20270115F, 7 MiB, masked."));
    EXPECT_THAT(result.out, testing::ContainsRegex("users +98 +100"));
    EXPECT_THAT(result.err, Not(HasSubstr("warning")));
    EXPECT_THAT(result.out, HasSubstr("succeeded after 4 s"));
    EXPECT_THAT(result.out, HasSubstr("orders  ShareLock  2.5 s  writes"));
    EXPECT_THAT(result.out, HasSubstr("review/pr is Ready after"));
    ASSERT_THAT(writes(), ElementsAre("POST " + kJobs, "POST " + kApps, "PATCH " + kClaim,
                                      "DELETE " + kJobs + "/shop-copy-a", "PATCH " + kClaim,
                                      "PATCH " + kClaim));
    EXPECT_EQ(textAt(bodyOf(0), "/spec/template/spec/containers/0/command/3"), "copies.source");
    EXPECT_THAT(base::dumpJson(bodyOf(2)), Not(HasSubstr("Loaded")));
    EXPECT_THAT(base::dumpJson(bodyOf(4)), HasSubstr(R"("scalableapp.dev/copy":"Loaded")"));
    EXPECT_THAT(base::dumpJson(bodyOf(5)), HasSubstr(R"("scalableapp.dev/copy-hold":null)"));
}

TEST_F(CopyVerb, FailsForAMaskThatSucceededAndChangedNothing) {
    cluster_.answer(kApps + "/pr",
                    {{404}, copyAt("WaitingForData"), copyAt("MaskFailed", R"([{"type": "CopyReady",
                        "status": "False", "message": "the mask changed no row"}])")});
    Json pod = servingPod("pr-pg-0");
    pod["status"]["containerStatuses"][0]["state"]["terminated"]["exitCode"] = 0;
    cluster_.answer(kReview + "pods", {listOf({pod})});
    hasClaimFor(3);
    const auto result = copy({"--mask", "bin/mask", "--apply"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, HasSubstr("the mask has failed: the mask changed no row"));
    EXPECT_THAT(result.out, Not(HasSubstr("MiB, masked")));
    EXPECT_THAT(writes(), Contains("DELETE " + kApps + "/pr"));
}

TEST_F(CopyVerb, TellsATimeoutAndADeletedPodFromABackupThatCannotBeRestored) {
    Json pod = servingPod("restorer");
    pod["metadata"]["deletionTimestamp"] = "2027-01-15T08:04:00Z";
    pod["status"] = {{"phase", "Succeeded"}};
    cluster_.answer("/api/v1/namespaces/ns/pods", {listOf({pod})});
    EXPECT_THAT(copy({"--apply", "--timeout", "1"}).err, HasSubstr("within --timeout"));
    EXPECT_THAT(copy({"--apply"}).err, HasSubstr("its pod restorer was deleted"));
}

TEST_F(CopyVerb, WarnsIfTheMaskedRowsWereNotCounted) {
    cluster_.answer(kApps + "/pr",
                    {{404}, copyAt("WaitingForData"), copyAt("Releasing"), readyCopy()});
    hasClaimFor(3);
    EXPECT_THAT(copy({"--mask", "bin/mask", "--apply"}, "CHANGED=unknown").err,
                HasSubstr("were not counted"));
}

TEST_F(CopyVerb, FailsForALongLockAndKeepsTheCopy) {
    cluster_.answer(kApps + "/pr",
                    {{404}, copyAt("WaitingForData"), copyAt("Releasing"), readyCopy()});
    hasClaimFor(3);
    const auto result = copy({"--apply", "--max-lock-seconds", "2", "-o", "json"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(textAt(json(result.out), "/error"),
                HasSubstr("blocked writes of orders for 2.5 s"));
    EXPECT_THAT(writes(), Not(Contains("DELETE " + kApps + "/pr")));
}

TEST_F(CopyVerb, RemovesEverythingAfterAFailedMask) {
    cluster_.answer(kApps + "/pr", {{404}, copyAt("WaitingForData"), copyAt("MaskFailed")});
    hasClaimFor(3);
    Json older = named("of-the-user");
    older["metadata"]["creationTimestamp"] = "2026-01-01T00:00:00Z";
    cluster_.answer(kReview + "secrets", {listOf({named("pr-database"), older})});
    cluster_.answer(kReview + "pods/pr-pg-0/log", {{200, "no such column\n"}});
    const auto result = copy({"--mask", "bin/mask", "--apply"});
    EXPECT_EQ(result.exitCode, 1);
    EXPECT_THAT(result.err, HasSubstr("| no such column"));
    EXPECT_THAT(result.err, HasSubstr("the mask has failed with exit code 3"));
    EXPECT_THAT(result.err, HasSubstr("review/pr was removed"));
    EXPECT_THAT(writes(), Contains("DELETE " + kApps + "/pr"));
    EXPECT_EQ(writes().back(), "DELETE " + kReview + "secrets/pr-database");
}

TEST_F(CopyVerb, RemovesEverythingAfterAnInterrupt) {
    cluster_.answer(kApps + "/pr", {{404}, copyAt("WaitingForData")});
    hasClaimFor(1);
    EXPECT_EQ(copy({"--apply"}, "INTERRUPT=yes").exitCode, 130);
    EXPECT_THAT(writes(),
                ElementsAre("POST " + kJobs, "POST " + kApps, "PATCH " + kClaim,
                            "DELETE " + kJobs + "/shop-copy-a", "DELETE " + kApps + "/pr"));
}

TEST_F(CopyVerb, RefusesANameThatIsInUse) {
    cluster_.answer(kReview + "persistentvolumeclaims", {listOf({named("data-pr-pg-0")})});
    EXPECT_THAT(copy({"--apply"}).err, HasSubstr("has left the PVC data-pr-pg-0"));
    cluster_.answer(kApps + "/pr", {readyCopy()});
    EXPECT_THAT(copy({"--apply"}).err, HasSubstr("exists already: choose another --name"));
    EXPECT_THAT(copy({"--load"}).err, HasSubstr("does not wait for data"));
    cluster_.answer(kApps + "/pr", {{200, application("pr", "review")}});
    EXPECT_THAT(copy({"--load"}).err, HasSubstr("does not wait for data"));
    EXPECT_THAT(writes(), IsEmpty());
}

TEST_F(CopyVerb, CreatesNothingWithoutRightsInTheSourcesNamespace) {
    cluster_.answer(kJobs, {{403}});
    EXPECT_THAT(copy({"--apply"}).err, HasSubstr("the Job that restores the backup cannot be"));
    EXPECT_THAT(writes(), ElementsAre("POST " + kJobs));
}

TEST_F(CopyVerb, RefusesTheSourcesKeysUnderAnotherName) {
    Json source = application("shop", "ns");
    source["spec"]["database"]["backup"] = json(
        R"({"s3": {"bucket": "backups", "secretName": "s3"}, "encryptionSecretName": "phrase"})");
    cluster_.answer(cli_test::kShopPath, {{200, source}});
    EXPECT_THAT(copy({"--secret", "reader", "--apply"}).err,
                HasSubstr("needs the Secret \"reader\": create it in the namespace review"));
    Json keys = named("reader");
    keys["data"] = {{"AWS_ACCESS_KEY_ID", "a2V5"}, {"passphrase", "eA=="}};
    cluster_.answer(kReview + "secrets/reader", {{200, keys}});
    cluster_.answer("/api/v1/namespaces/ns/secrets/s3", {{200, keys}});
    EXPECT_THAT(copy({"--secret", "reader", "--apply"}).err, HasSubstr("can delete the backups"));
    EXPECT_THAT(writes(), IsEmpty());
}

}  // namespace
