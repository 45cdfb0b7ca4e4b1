// The applications in examples/django, node and rails, from their manifests as they are. All
// store a document on POST /documents, and count its words in a background job.
#include <algorithm>
#include <fstream>
#include <future>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string_view>

#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

constexpr const char* kApp = "words";
constexpr const char* kText = "one two three";
constexpr std::string_view kDirect = "database: {";
constexpr std::string_view kCanary = "canary: {}";
constexpr int64_t kWords = 3;
constexpr int kBatch = 10;

class ExampleApplication : public ClusterTest {
  protected:
    explicit ExampleApplication(std::string name) : name_(std::move(name)) {}

    void SetUp() override {
        if (!havePower()) {
            GTEST_SKIP() << "needs the local cluster, into which the example's image is loaded";
        }
        auto built = run({E2E_EXAMPLES "/../tests/e2e/examples/image", name_}, "", 480s);
        ASSERT_TRUE(built.ok()) << built.err;
        auto loaded = power({"load-image", firstLine(built.out)}, 240s);
        ASSERT_TRUE(loaded.ok()) << loaded.err;
        netns_ = firstLine(power({"netns", "kn1"}).out);
        ClusterTest::SetUp();
    }

    void start() {
        apply(manifest());
        ASSERT_TRUE(becomesReady(kApp, 300s));
        address_ = field("service", kApp, "/spec/clusterIP");
        submitBatch();
    }

    void usePooler() { database_ = "database: {pooler: {mode: Transaction}, "; }

    // A job whose commit is cut off is retried, so those of this phase may run twice.
    void switchOver() {
        const auto before = primary();
        auto verb = std::async(std::launch::async, [&] { return plugin({"switchover", kApp}); });
        EXPECT_TRUE(eventually(90s, "the switchover ends", [&] {
            EXPECT_TRUE(submit(atLeastOnce_) || database_ == kDirect) << lastError_;
            return verb.wait_for(0s) == std::future_status::ready;
        }));
        auto result = verb.get();
        ASSERT_TRUE(result.ok()) << result.out << result.err;
        ASSERT_TRUE(eventually(60s, "the application writes to the new primary", [&] {
            return !primary().empty() && primary() != before && submit(atLeastOnce_);
        }));
        ASSERT_TRUE(becomesReady(kApp, 120s));
        EXPECT_EQ(field("scalableapp", kApp, "/status/operations/0/step"), "Succeeded");
        EXPECT_EQ(field("scalableapp", kApp, "/status/sets/0/primary"), primary());
        submitBatch();
    }

    // The write Service leads to a new primary a moment before it is promoted. A job seldom meets
    // that moment in a switchover, so a trigger gives one job the same error.
    void refuseOneUpdate(const std::string& table) {
        const auto made = plugin({"psql", kApp, "--as-app", "--", "-c",
                                  R"(
            create sequence updates;
            create function refuse() returns trigger language plpgsql as $$ begin
                if nextval('updates') = 1 then raise read_only_sql_transaction; end if;
                return new;
            end $$;
            create trigger refuse before update on )" +
                                      table + " for each row execute function refuse()"});
        ASSERT_TRUE(made.ok()) << made.err;
        submitBatch();
    }

    // `meanwhile` is called at every poll of the rollout.
    void rollOut(const std::string& table, const std::function<void()>& meanwhile) {
        ASSERT_FALSE(hasTitleColumn(table));
        auto next = manifest();
        next.replace(next.find(image(1)), image(1).size(), image(2));
        apply(next);
        ASSERT_TRUE(eventually(300s, "only pods of the new release are left", [&] {
            EXPECT_TRUE(submit(exactlyOnce_)) << "during the rollout: " << lastError_;
            meanwhile();
            return allRun(image(2), "web") && allRun(image(2), "workers");
        }));
        ASSERT_TRUE(becomesReady(kApp, 120s));
        EXPECT_TRUE(hasTitleColumn(table));
        submitBatch();
    }

    // The JSON body of a successful response; otherwise an empty object.
    base::Json request(const std::string& path, const std::string& body = "") {
        std::vector<std::string> curl{"/usr/bin/env", "nsenter", "--net=" + netns_, "curl"};
        curl.insert(curl.end(), {"-sS", "--fail", "--noproxy", "*", "--max-time", "30", "-H",
                                 "Host: words.example.com", "-H", "X-Forwarded-Proto: https",
                                 "http://" + address_ + path});
        if (!body.empty()) {
            curl.insert(curl.end(), {"--data-binary", body});
        }
        auto result = run(curl);
        lastError_ = result.err;
        auto parsed = base::parseJson(result.out);
        return parsed ? *parsed : base::Json::object();
    }

    std::vector<base::Json> podsOf(const std::string& tier) const {
        return list("pods", "scalableapp.dev/tier=" + tier);
    }

  private:
    static std::string firstLine(const std::string& text) {
        return text.substr(0, text.find('\n'));
    }

    std::string image(int release) const {
        return "words-" + name_ + ":" + std::to_string(release);
    }

    std::string manifest() const {
        std::ostringstream text;
        text << std::ifstream(E2E_EXAMPLES "/" + name_ + "/app.yaml").rdbuf();
        auto out = text.str();
        if (const auto at = out.find(kCanary); at != std::string::npos) {
            out.replace(at, kCanary.size(), "canary: {seconds: 30}");
        }
        return out.replace(out.find(kDirect), kDirect.size(), database_);
    }

    std::string primary() const { return field("scalableapp", kApp, "/status/database/primary"); }

    bool hasTitleColumn(const std::string& table) const {
        auto columns = kubectl({"exec", primary(), "-c", "postgres", "--", "psql", "-d", "app",
                                "-c", "select * from " + table + " limit 0"});
        EXPECT_TRUE(columns.ok()) << columns.err;
        return columns.out.find("title") != std::string::npos;
    }

    bool allRun(const std::string& wanted, const std::string& tier) const {
        auto pods = podsOf(tier);
        return !pods.empty() && std::ranges::all_of(pods, [&](const base::Json& pod) {
            return base::textAt(pod, "/spec/containers/0/image") == wanted;
        });
    }

    bool submit(std::set<int64_t>& accepted) {
        auto id = base::intAt(request("/documents", kText), "/id");
        if (id) {
            accepted.insert(*id);
        }
        return id.has_value();
    }

    // Also checks every earlier document again.
    void submitBatch() {
        for (int i = 0; i < kBatch; ++i) {
            ASSERT_TRUE(submit(exactlyOnce_)) << lastError_;
        }
        std::map<int64_t, int64_t> runs;
        auto done = [&](int64_t id) { return runs.contains(id); };
        ASSERT_TRUE(eventually(120s, "every accepted document is counted", [&] {
            const auto response = request("/documents");
            for (const auto& document : base::arrayAt(response, "/documents")) {
                if (base::intAt(document, "/words") == kWords) {
                    runs[document.at("id").get<int64_t>()] = document.at("runs").get<int64_t>();
                }
            }
            return std::ranges::all_of(exactlyOnce_, done) &&
                   std::ranges::all_of(atLeastOnce_, done);
        })) << kubectl({"logs", "-l", "scalableapp.dev/tier=workers", "--tail=30"}).out;
        for (const auto id : exactlyOnce_) {
            EXPECT_EQ(runs[id], 1) << "runs of the job for document " << id;
        }
    }

    std::string name_;
    std::string database_{kDirect};
    std::string netns_;
    std::string address_;
    std::string lastError_;
    std::set<int64_t> exactlyOnce_;
    std::set<int64_t> atLeastOnce_;
};

class DjangoExample : public ExampleApplication {
  protected:
    DjangoExample() : ExampleApplication("django") {}

    int64_t runningBeats() const {
        return std::ranges::count_if(podsOf("workers"), [](const base::Json& pod) {
            return base::textAt(pod, "/metadata/name").starts_with("words-worker-beat") &&
                   base::at(pod, "/status/containerStatuses/0/state/running") != nullptr;
        });
    }

    int64_t total() { return base::intAt(request("/total"), "/words").value_or(0); }
};

TEST_F(DjangoExample, RunsItsJobsThroughASwitchoverAndARollout) {
    ASSERT_TRUE(
        kubectl({"create", "secret", "generic", "words-keys", "--from-literal=SECRET_KEY=test"})
            .ok());
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_NO_FATAL_FAILURE(refuseOneUpdate("words_document"));
    ASSERT_NO_FATAL_FAILURE(switchOver());
    EXPECT_TRUE(
        eventually(60s, "beat has the total updated", [&] { return total() >= kBatch * kWords; }));
    ASSERT_NO_FATAL_FAILURE(rollOut("words_document", [&] { EXPECT_LE(runningBeats(), 1); }));
    EXPECT_EQ(runningBeats(), 1);
}

TEST_F(DjangoExample, FailsNoRequestInASwitchoverThroughThePooler) {
    ASSERT_TRUE(
        kubectl({"create", "secret", "generic", "words-keys", "--from-literal=SECRET_KEY=test"})
            .ok());
    usePooler();
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_NO_FATAL_FAILURE(switchOver());
}

class NodeExample : public ExampleApplication {
  protected:
    NodeExample() : ExampleApplication("node") {}
};

TEST_F(NodeExample, RunsItsJobsThroughASwitchoverAndARollout) {
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_EQ(readyPods(kApp, "workers").size(), 1U);
    EXPECT_TRUE(podsOf("queue").empty());
    ASSERT_NO_FATAL_FAILURE(switchOver());
    ASSERT_NO_FATAL_FAILURE(rollOut("documents", [] {}));
}

TEST_F(NodeExample, FailsNoRequestInASwitchoverThroughThePooler) {
    usePooler();
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_NO_FATAL_FAILURE(switchOver());
}

class RailsExample : public ExampleApplication {
  protected:
    RailsExample() : ExampleApplication("rails") {}
};

TEST_F(RailsExample, ServesThroughThePoolerWhileItsSchemaChanges) {
    ASSERT_TRUE(kubectl({"create", "secret", "generic", "words-keys",
                         "--from-literal=SECRET_KEY_BASE=test"})
                    .ok());
    usePooler();
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_NO_FATAL_FAILURE(switchOver());

    ASSERT_TRUE(request("/documents").contains("documents"));
    ASSERT_TRUE(
        plugin({"psql", kApp, "--as-app", "--", "-c", "alter table documents add pinned bool"})
            .ok());
    const auto committed = std::chrono::steady_clock::now();
    auto lastBad = committed;
    while (std::chrono::steady_clock::now() < committed + 10s) {
        const auto asked = std::chrono::steady_clock::now();
        const bool good = request("/documents").contains("documents");
        const auto answered = std::chrono::steady_clock::now();
        lastBad = good && answered - asked < 1s ? lastBad : answered;
    }
    std::cout << "SCENE the last failed or slow request ended after " << (lastBad - committed) / 1ms
              << " ms\n";
    EXPECT_LT(lastBad - committed, 5s);

    ASSERT_NO_FATAL_FAILURE(rollOut("documents", [] {}));
    const auto redone =
        plugin({"run", kApp, "--direct", "--", "bin/rails", "db:migrate:redo"}, 120s);
    EXPECT_TRUE(redone.ok()) << redone.out << redone.err;
    const auto report = plugin({"status", kApp}).out;
    EXPECT_EQ(report.find("Warnings"), std::string::npos) << report;
}

}  // namespace
