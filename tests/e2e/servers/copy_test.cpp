// docs/copies.md with the Django example, whose second release adds a column.
#include <gmock/gmock.h>

#include <iostream>

#include "e2e/servers/writer.h"

namespace {

using namespace e2e;
using testing::HasSubstr;
using testing::Not;

// It fails if the migration has run before it, or if a policy could hide rows from it.
constexpr const char* kMask =
    R"sh(python -c "import os, psycopg; c = psycopg.connect(os.environ['DATABASE_URL'], autocommit=True); )sh"
    R"sh(assert len(c.execute('table words_document limit 1').description) == 4; )sh"
    R"sh(assert c.execute('show row_security').fetchone() == ('off',); )sh"
    R"sh(c.execute('update words_document set text = %s', ['masked'])")sh";

class Copy : public DatabaseTest {
  protected:
    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, into which the example's image is loaded";
        }
        const auto built = run({E2E_EXAMPLES "/../tests/e2e/examples/image", "django"}, "", 480s);
        if (constexpr int kSkip = 77; built.exitCode == kSkip) {
            GTEST_SKIP() << built.err;
        }
        ASSERT_TRUE(built.ok()) << built.err;
        const auto loaded = power({"load-image", built.out.substr(0, built.out.find('\n'))}, 240s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
        DatabaseTest::SetUp();
        review_ = "review-" + ns().substr(ns().size() - std::min<size_t>(ns().size(), 40));
        ASSERT_TRUE(cluster({"create", "namespace", review_}).ok());
        cluster({"label", "namespace", review_, "pod-security.kubernetes.io/enforce=restricted"});
    }

    void TearDown() override {
        if (!review_.empty()) {
            if (HasFailure()) {
                std::cout << inReview({"get", "scalableapps,pvc,jobs,pods", "-o", "yaml"}).out
                          << inReview({"get", "events"}).out;
            }
            cluster({"delete", "namespace", review_, "--wait=false"});
        }
        DatabaseTest::TearDown();
    }

    void applySource(int sizeGiB) const {
        ASSERT_TRUE(
            kubectl({"create", "secret", "generic", "keys", "--from-literal=SECRET_KEY=production"})
                .ok());
        const auto storage = "storage: {sizeGiB: " + std::to_string(sizeGiB) + "}";
        apply(R"(apiVersion: scalableapp.dev/v1alpha1
kind: ScalableApp
metadata: {name: shop}
spec:
  runAsUser: 1000
  env: [{name: ALLOWED_HOSTS, value: "*"}, {name: QUEUE_URL, value: "memory://"}]
  envFrom: [{secretRef: {name: keys}}]
  web: {image: "words-django:1", port: 8000, replicas: 0}
  migration: {command: [python, manage.py, migrate]}
  jobs: [{name: mail, schedule: "0 3 1 1 *", command: [python, manage.py, check]}]
  database:
    replicas: 0
    resources: {requests: {cpu: 50m, memory: 64Mi}, limits: {memory: 512Mi}}
    )" + storage +
              "\n    backup: {" + storage + "}\n");
    }

    void fillAndBackUp(const std::string& sql) const {
        ASSERT_TRUE(eventually(240s, "the source is migrated and has a backup", [&] {
            return conditionIs("shop", "Migrated", "True") &&
                   conditionIs("shop", "BackupReady", "True");
        }));
        const auto filled =
            kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "psql", "-d", "app", "-c", sql},
                    "", 600s);
        ASSERT_TRUE(filled.ok()) << filled.err;
        const auto backup = plugin({"backup", "now", "shop"}, 600s);
        ASSERT_TRUE(backup.ok()) << backup.err;
    }

    RunResult copy(const std::string& name, std::vector<std::string> args,
                   std::chrono::seconds timeout = 400s) const {
        args.insert(args.begin(), {"copy", "shop", "--name", name, "--to-namespace", review_,
                                   "--timeout", std::to_string(timeout.count() - 100)});
        if (std::ranges::find(args, "--load") == args.end()) {
            // The cluster enforces NetworkPolicies only for tests that run alone (CopyIsolation).
            args.insert(args.end(),
                        {"--env", "SECRET_KEY=review", "--with", "resources", "--allow-egress"});
        }
        return plugin(args, timeout);
    }

    RunResult inReview(std::vector<std::string> args, const std::string& input = "") const {
        args.insert(args.begin(), {"-n", review_});
        return cluster(args, input);
    }

    std::string objectsOf(const std::string& app, const std::string& kinds) const {
        const auto found =
            inReview({"get", kinds, "-l", "scalableapp.dev/app=" + app, "-o", "name"});
        return found.ok() ? found.out : found.err;
    }

    std::string askCopy(const std::string& name, const std::string& sql) const {
        return inReview({"exec", name + "-pg-0", "-c", "postgres", "--", "psql", "-d", "app",
                         "-Atc", sql})
            .out;
    }

    testing::AssertionResult sourceIsClean() const {
        return eventually(60s, "the temporary Job and its PVC are gone", [&] {
            const auto found = kubectl({"get", "jobs,pods,pvc", "-o", "name"});
            return found.ok() && found.out.find("shop-copy-") == std::string::npos;
        });
    }

    std::string review_;
};

constexpr const char* kOneDocument =
    "insert into words_document (id, text, runs) values (1, 'a private letter', 0)";

TEST_F(Copy, IsMaskedAndMigratedInAnotherNamespaceAndAnotherExpires) {
    ASSERT_NO_FATAL_FAILURE(applySource(1));
    // This one never gets its data, and expires while the test goes on.
    const auto printed = copy("brief", {"--expires", "60s"});
    ASSERT_TRUE(printed.ok()) << printed.err;
    ASSERT_TRUE(inReview({"apply", "-f", "-"}, printed.out).ok());
    ASSERT_TRUE(eventually(50s, "the printed copy has a pod and a PVC", [&] {
        return objectsOf("brief", "pods,pvc") ==
               "pod/brief-pg-0\npersistentvolumeclaim/data-brief-pg-0\n";
    }));
    EXPECT_EQ(objectsOf("brief", "deployments,jobs"), "");
    ASSERT_NO_FATAL_FAILURE(fillAndBackUp(kOneDocument));

    const auto made = copy("pr-12", {"--image", "words-django:2", "--mask", kMask, "--apply"});
    ASSERT_TRUE(made.ok()) << made.err << made.out;
    std::cout << made.err << made.out;
    EXPECT_THAT(made.out, HasSubstr("jobs: --with jobs"));
    EXPECT_THAT(made.out, HasSubstr("the Secret keys: --with secrets"));
    EXPECT_THAT(made.out, HasSubstr("MiB, masked."));
    EXPECT_THAT(made.out, testing::ContainsRegex("words_document +1 +1"));
    EXPECT_EQ(askCopy("pr-12", "show row_security"), "on\n");
    EXPECT_THAT(made.out, HasSubstr("The migration of words-django:2 succeeded"));
    EXPECT_THAT(made.out, testing::ContainsRegex("words_document +AccessExclusiveLock"));
    EXPECT_EQ(askCopy("pr-12", "select id, text, title from words_document"), "1|masked|\n");
    EXPECT_THAT(objectsOf("pr-12", "pods"), HasSubstr("pod/pr-12-web-"));
    EXPECT_EQ(objectsOf("pr-12", "cronjobs"), "");
    const auto secrets = inReview({"get", "secrets", "-o", "json"}).out;
    ASSERT_THAT(secrets, HasSubstr("pr-12-database"));
    for (const auto& [secret, key] : {std::pair{"shop-database", "/data/password"},
                                      {"shop-backup", "/data/passphrase"},
                                      {"shop-pg-ca", "/data/ca.key"}}) {
        EXPECT_TRUE(secrets.find(field("secret", secret, key)) == std::string::npos) << secret;
    }
    EXPECT_EQ(ask("shop-pg-0", "table words_document"), "1|a private letter||0\n");
    EXPECT_TRUE(sourceIsClean());

    EXPECT_THAT(copy("pr-12", {"--apply"}).err, HasSubstr("exists already"));
    const std::string expiry = R"({"spec": {"copy": {"expiresAt": "2020-01-01T00:00:00Z"}}})";
    EXPECT_THAT(kubectl({"patch", "scalableapp", "shop", "--type=merge", "-p", expiry}).err,
                HasSubstr("only when the resource is created"));
    EXPECT_THAT(inReview({"patch", "scalableapp", "pr-12", "--type=merge", "-p", expiry}).err,
                HasSubstr("only when the resource is created"));
    EXPECT_THAT(inReview({"patch", "scalableapp", "pr-12", "--type=merge", "-p",
                          R"({"spec": {"copy": {"mask": null}}})"})
                    .err,
                HasSubstr("`mask` may not be removed"));
    EXPECT_TRUE(eventually(150s, "the expired copy has neither pods nor PVCs",
                           [&] { return objectsOf("brief", "pods,pvc,services").empty(); }));
    EXPECT_TRUE(
        inReview({"wait", "--for=condition=Expired", "scalableapp/brief", "--timeout=20s"}).ok());
}

TEST_F(Copy, AFailedMaskLeavesNothingOrAClosedCopyThatCanBeCorrected) {
    ASSERT_NO_FATAL_FAILURE(applySource(1));
    ASSERT_NO_FATAL_FAILURE(fillAndBackUp(kOneDocument));
    const std::string failing = "echo no such column; exit 3";
    const auto failed = copy("pr-12", {"--mask", failing, "--apply"});
    EXPECT_EQ(failed.exitCode, 1);
    EXPECT_THAT(failed.err, HasSubstr("| no such column"));
    EXPECT_THAT(failed.err, HasSubstr("the mask has failed with exit code 3"));
    EXPECT_EQ(objectsOf("pr-12", "pvc,secrets,configmaps,statefulsets"), "");
    EXPECT_EQ(inReview({"get", "scalableapps", "-o", "name"}).out, "");
    EXPECT_TRUE(sourceIsClean());

    ASSERT_TRUE(inReview({"apply", "-f", "-"}, copy("pr-12", {"--mask", "echo done"}).out).ok());
    EXPECT_THAT(copy("pr-12", {"--load"}).err, HasSubstr("the mask changed no row"));
    EXPECT_EQ(objectsOf("pr-12", "deployments"), "");
    EXPECT_THAT(objectsOf("pr-12", "jobs"), Not(HasSubstr("migration")));
    const base::Json corrected{
        {"spec", {{"copy", {{"mask", base::Json::array({"/bin/sh", "-c", kMask})}}}}}};
    ASSERT_TRUE(
        inReview({"patch", "scalableapp", "pr-12", "--type=merge", "-p", base::dumpJson(corrected)})
            .ok());
    EXPECT_TRUE(eventually(180s, "the copy is Ready", [&] {
        return inReview({"wait", "--for=condition=Ready", "scalableapp/pr-12", "--timeout=0"}).ok();
    }));
    EXPECT_EQ(askCopy("pr-12", "select text from words_document"), "masked\n");
}

TEST_F(Copy, OfOneGigabyte) {
    ASSERT_NO_FATAL_FAILURE(applySource(4));
    // Hexadecimal text, which compresses to about a half.
    ASSERT_NO_FATAL_FAILURE(fillAndBackUp(
        "insert into words_document (id, text, runs) select n, (select string_agg(md5(n || '.' || "
        "part), '') from generate_series(1, 30) part), 0 from generate_series(1, 1000000) n"));
    const auto made = copy("pr-12", {"--image", "words-django:2", "--apply", "-o", "json"}, 800s);
    ASSERT_TRUE(made.ok()) << made.err;
    const auto report = base::parseJson(made.out).value();
    EXPECT_GE(base::intAt(report, "/data/sizeMiB"), 1000);
    EXPECT_EQ(askCopy("pr-12", "select count(*) from words_document"), "1000000\n");
    std::cout << "a copy of " << base::intAt(report, "/data/sizeMiB").value_or(0)
              << " MiB was Ready after " << base::intAt(report, "/seconds").value_or(0) << " s\n";
}

}  // namespace
