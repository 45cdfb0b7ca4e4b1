// Runs against a database: a primary and its standbys, and a ledger whose word decides.
#include <gtest/gtest.h>

#include <utility>

#include "chaos/support/world.h"

namespace {

using namespace chaos;
using namespace std::chrono_literals;
using fake::World;
using run::Verdict;

// Three members; a standby takes over two seconds after the primary was hit.
class DatabaseWorld : public World {
  public:
    DatabaseWorld() {
        run.spec.target = {.tier = "Database", .role = "Primary", .zone = ""};
        run.spec.load.writesPerSecond = 50;
        run.spec.expectations.failover = "Required";
        run.spec.expectations.maxWriteOutageSeconds = 15;
        run.spec.expectations.lostWrites = 0;
        app->hasDatabase = true;
        app->sets = {{.tier = "database", .size = 3}};
        for (int i = 0; i < 3; ++i) {
            auto one = fake::pod(10 + i, "z" + std::to_string(i + 1));
            one.tier = "database";
            one.name = "shop-pg-" + std::to_string(i);
            one.role = i == 0 ? "Primary" : "Replica";
            pods.push_back(one);
        }
        eachLook = takeOver;
    }

    static void takeOver(World& world) {
        const auto& evidence = world.run.status.evidence;
        if (!evidence.empty() && evidence[0].deletedAt && world.now > *evidence[0].deletedAt + 2s) {
            for (auto& pod : world.pods) {
                pod.role = pod.name == "shop-pg-1" ? "Primary" : pod.role;
            }
        }
    }
};

std::string textOf(const World& world) {
    std::string out = world.run.status.reason;
    for (const auto& reason : world.run.status.reasons) {
        out += "\n" + reason;
    }
    return out;
}

TEST(DatabaseRun, TellsWhoTookOverAndWhatTheLedgerFound) {
    DatabaseWorld world;
    world.ledger = [](probe::Series& writes, const World& of) {
        for (auto& second : writes.seconds) {
            auto end = second.writtenAt;
            const auto& intent = of.run.status.intentAt;
            second.gapMs = intent && end > *intent && end <= *intent + 4s ? 2400 : second.gapMs;
        }
    };
    world.runToEnd();
    const auto& status = world.run.status;
    ASSERT_EQ(status.verdict, Verdict::Resilient) << textOf(world);
    EXPECT_EQ(world.killed, std::set<std::string>{"uid-10"}) << "the primary, and nobody else";
    EXPECT_EQ(status.prediction->failover, true);
    EXPECT_NE(status.prediction->message.find("a standby takes over from shop-pg-0"),
              std::string::npos)
        << status.prediction->message;
    auto text = textOf(world);
    for (const char* part :
         {"failover Required holds: shop-pg-1 took over from shop-pg-0 2.",
          "maxWriteOutageSeconds 15 holds: the longest time without an acknowledged write was 2.4",
          "lostWrites 0 holds: 0 of "}) {
        EXPECT_NE(text.find(part), std::string::npos) << part << "\n" << text;
    }
    bool compared = false;
    for (const auto& line : status.comparison) {
        compared |= line.what == "another primary" && line.observed == "shop-pg-1" && *line.holds;
    }
    EXPECT_TRUE(compared);
}

TEST(DatabaseRun, ALostStandbyIsNoFailover) {
    DatabaseWorld world;
    world.run.spec.target.role = "Replica";
    world.run.spec.expectations.failover = "Forbidden";
    world.eachLook = {};
    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, Verdict::Resilient) << textOf(world);
    EXPECT_EQ(world.run.status.prediction->failover, false);
    EXPECT_NE(textOf(world).find("failover Forbidden holds: shop-pg-0 stayed the primary"),
              std::string::npos)
        << textOf(world);
}

struct LedgerDefect {
    const char* name;
    Verdict verdict;
    const char* reason;
    std::function<void(World&)> plant;
};

class PlantedInLedger : public ::testing::TestWithParam<LedgerDefect> {};

TEST_P(PlantedInLedger, TurnsTheVerdict) {
    DatabaseWorld world;
    GetParam().plant(world);
    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, GetParam().verdict) << textOf(world);
    EXPECT_EQ(world.run.status.reason, GetParam().reason) << textOf(world);
}

// Seconds from the fault on.
void spoil(World& world, const std::function<void(probe::Second&)>& how) {
    world.ledger = [how](probe::Series& writes, const World& of) {
        for (auto& second : writes.seconds) {
            if (of.run.status.intentAt && second.writtenAt > *of.run.status.intentAt + 1s) {
                how(second);
            }
        }
    };
}

INSTANTIATE_TEST_SUITE_P(
    All, PlantedInLedger,
    ::testing::Values(
        LedgerDefect{"OneAcknowledgedWriteIsGone", Verdict::Failed, "LostWrites",
                     [](World& w) {
                         w.ledger = [](probe::Series& writes, const World&) {
                             writes.readBack->lost = 1;
                         };
                     }},
        LedgerDefect{
            "NothingWrittenForTooLong", Verdict::Failed, "WriteOutage",
            [](World& w) { spoil(w, [](probe::Second& second) { second.gapMs = 15'001; }); }},
        LedgerDefect{"NobodyTakesOver", Verdict::Failed, "NoFailover",
                     [](World& w) {
                         w.eachLook = [](World& of) {
                             for (auto& pod : of.pods) {
                                 pod.role = pod.name == "shop-pg-0" ? "Primary" : pod.role;
                             }
                         };
                     }},
        LedgerDefect{"AFailoverThatMayNotBe", Verdict::Failed, "FailedOver",
                     [](World& w) { w.run.spec.expectations.failover = "Forbidden"; }},
        LedgerDefect{"RecordsThatCannotBeReadBack", Verdict::Inconclusive, "NotReadBack",
                     [](World& w) {
                         w.ledger = [](probe::Series& writes, const World&) {
                             writes.readBack->problem = "the server does not answer";
                         };
                     }},
        LedgerDefect{"RecordsReadBackTooEarly", Verdict::Inconclusive, "NotReadBack",
                     [](World& w) {
                         w.ledger = [](probe::Series& writes, const World& of) {
                             writes.readBack->at = of.run.status.intentAt.value_or(of.now);
                         };
                     }},
        LedgerDefect{
            "ABlindLedger", Verdict::Inconclusive, "ProbeBlind",
            [](World& w) { spoil(w, [](probe::Second& second) { second.lateMs = 3000; }); }},
        LedgerDefect{
            "ALedgersClockApart", Verdict::Inconclusive, "ClockSkew",
            [](World& w) { spoil(w, [](probe::Second& second) { second.writtenAt -= 30s; }); }},
        LedgerDefect{"NoPrimaryToBeginWith", Verdict::Inconclusive, "SteadyStateNotMet",
                     [](World& w) {
                         w.run.spec.target.role = "";
                         w.eachLook = [](World& of) {
                             for (auto& pod : of.pods) {
                                 pod.role = "";
                             }
                         };
                     }}),
    [](const auto& one) { return one.param.name; });

TEST(DatabaseRun, WhatCannotBeAnsweredIsRefusedWithItsField) {
    auto refusal = [](const std::function<void(World&)>& change) {
        DatabaseWorld world;
        change(world);
        world.runToEnd();
        EXPECT_EQ(world.run.status.verdict, Verdict::Inconclusive);
        EXPECT_TRUE(world.killed.empty());
        return textOf(world);
    };
    EXPECT_EQ(refusal([](World& w) { w.run.spec.load.writesPerSecond.reset(); }),
              "Contradiction\nspec.expectations.maxWriteOutageSeconds is judged by what the run "
              "writes itself: set spec.load.writesPerSecond");
    EXPECT_EQ(
        refusal([](World& w) { w.app->hasDatabase = false; }),
        "NoDatabase\nspec.load.writesPerSecond: ScalableApp \"shop\" uses no database that the "
        "operator runs: give it one, or leave this field out");
    EXPECT_EQ(
        refusal([](World& w) { w.run.spec.target = {.tier = "Web", .role = "", .zone = ""}; }),
        "Contradiction\nspec.expectations.failover: tier \"Web\" has no primary; set "
        "spec.target.tier to one of Database, Cache, Queue, or leave it out");
    EXPECT_EQ(refusal([](World& w) { w.run.spec.target.tier = "Cache"; }),
              "Contradiction\nspec.expectations.maxWriteOutageSeconds is judged by the run's own "
              "records, which no pod of tier \"Cache\" handles: set spec.target.tier to Database, "
              "or leave it out");
    EXPECT_NE(refusal([](World& w) {
                  w.run.spec.target = {.tier = "Workers", .role = "", .zone = ""};
                  w.run.spec.load.messagesPerSecond = 50;
                  w.run.spec.expectations = {};
                  w.run.spec.expectations.queue.lostMessages = 0;
              }).find("set spec.target.tier to Queue"),
              std::string::npos);
    EXPECT_EQ(refusal([](World& w) {
                  w.run.spec.load.writesPerSecond = 1000;
                  w.run.spec.safety.abortAfterSeconds = 5001;
              }).substr(0, 14),
              "TooManyWrites\n");
}

base::Json ledgerPodOf(const World& world) {
    run::Seen seen;
    seen.now = world.now;
    seen.app = world.app;
    seen.pods = world.pods;
    auto waiting = world.run;
    waiting.status.phase = run::Phase::SteadyState;
    waiting.status.phaseSince = seen.now;
    auto step = run::next(waiting, seen);
    EXPECT_EQ(step.actions.size(), 2U);
    return probes::probePod(std::get<run::CreateProbe>(step.actions.at(1)).pod);
}

TEST(DatabaseRun, ItsPodsRequestTheCpuOfTheSpec) {
    constexpr const char* kRequest = "/spec/containers/0/resources/requests/cpu";
    DatabaseWorld world;
    EXPECT_EQ(base::textAt(ledgerPodOf(world), kRequest), "50m");
    world.run.spec.load.cpuMillicores = 300;
    EXPECT_EQ(base::textAt(ledgerPodOf(world), kRequest), "300m");
}

TEST(DatabaseRun, TheLedgerWritesThroughThePoolerWhichMayBeTheTarget) {
    DatabaseWorld world;
    world.app->sets[0].binding = "shop-pooler";
    EXPECT_EQ(
        base::textAt(ledgerPodOf(world), "/spec/containers/0/env/0/valueFrom/secretKeyRef/name"),
        "shop-pooler");
    world.run.spec.target = {.tier = "Pooler", .role = "", .zone = ""};
    world.run.spec.expectations.failover = api::ChaosExperimentSpec().expectations.failover;
    world.app->poolers = 2;
    world.run.spec.safety.maxTargetsPercent = 50;
    for (int i = 0; i < 2; ++i) {
        world.pods.push_back(fake::pod(20 + i, "z1"));
        world.pods.back().tier = "pooler";
    }
    world.runToEnd();
    EXPECT_EQ(world.killed.size(), 1U) << textOf(world);
}

// Whose log-in is only ever named.
TEST(DatabaseRun, TheLedgersPodRefersToTheSecret) {
    auto pod = ledgerPodOf(DatabaseWorld());
    EXPECT_EQ(pod["metadata"]["name"], "kill-1-ledger");
    EXPECT_EQ(pod["metadata"]["labels"]["scalableapp.dev/app"], "shop")
        << "or the database's NetworkPolicy keeps it out";
    const auto& container = pod["spec"]["containers"][0];
    EXPECT_EQ(container["command"][0], "scalableapp-ledger");
    EXPECT_EQ(
        container["env"],
        base::Json::array(
            {{{"name", "DATABASE_URL"},
              {"valueFrom", {{"secretKeyRef", {{"name", "shop-database"}, {"key", "uri"}}}}}}}));
    const auto& affinity = pod["spec"]["affinity"]["nodeAffinity"];
    EXPECT_EQ(affinity["preferredDuringSchedulingIgnoredDuringExecution"][0]["preference"]
                      ["matchExpressions"][0]["operator"],
              "NotIn")
        << "acknowledgements are kept elsewhere: " << affinity;
    EXPECT_FALSE(pod["spec"]["automountServiceAccountToken"]);
}

TEST(QueueRun, TheLedgersQueueIsLedByTheBrokerThatIsHit) {
    DatabaseWorld world;
    auto& spec = world.run.spec;
    spec.target.tier = "Queue";
    spec.load.messagesPerSecond = std::exchange(spec.load.writesPerSecond, {});
    spec.expectations.queue.lostMessages = std::exchange(spec.expectations.lostWrites, {});
    spec.expectations.maxWriteOutageSeconds.reset();
    world.app->hasQueue = true;
    world.app->sets = {{.tier = "queue", .size = 3}};
    for (auto& pod : world.pods) {
        pod.tier = pod.tier == "database" ? "queue" : pod.tier;
        pod.address = pod.role == "Primary" ? "10.0.0.7" : "10.0.0.8";
    }
    auto args = ledgerPodOf(world)["spec"]["containers"][0]["args"];
    EXPECT_EQ(args.back(), "--queue-leader=10.0.0.7");

    world.runToEnd();
    EXPECT_EQ(world.run.status.verdict, Verdict::Resilient) << textOf(world);
    EXPECT_EQ(world.run.status.prediction->failover, true);
}

TEST(QueueRun, IsJudgedByLostAndDuplicatedMessages) {
    auto after = [](int64_t lost, int64_t doubled) {
        DatabaseWorld world;
        world.app->hasQueue = true;
        world.run.spec.target.tier = "Queue";
        world.run.spec.load.writesPerSecond.reset();
        world.run.spec.expectations = {};
        for (auto& pod : world.pods) {
            pod.tier = pod.tier == "database" ? "queue" : pod.tier;
        }
        world.run.spec.load.messagesPerSecond = 50;
        world.run.spec.expectations.queue.lostMessages = 0;
        world.run.spec.expectations.queue.maxDuplicates = 5;
        world.ledger = [=](probe::Series& messages, const World&) {
            messages.readBack->lost = lost;
            messages.readBack->doubled = doubled;
        };
        world.runToEnd();
        return world.run.status;
    };
    EXPECT_EQ(after(0, 5).verdict, Verdict::Resilient);
    EXPECT_EQ(after(1, 0).verdict, Verdict::Failed);
    EXPECT_EQ(after(1, 0).reason, "LostMessages");
    EXPECT_EQ(after(0, 6).reason, "Duplicates");
}

TEST(DatabaseRun, ItsPodsPullAndTolerateAsTheWebPodsDo) {
    const auto parsed = fake::parsedApp(R"({"spec": {
        "imagePullSecrets": [{"name": "shared"}],
        "web": {"overrides": {"imagePullSecrets": [{"name": "shared"}, {"name": "own"}],
                              "tolerations": [{"key": "team", "operator": "Exists"}]}}}})");
    DatabaseWorld world;
    world.app->imagePullSecrets = parsed.imagePullSecrets;
    world.app->tolerations = parsed.tolerations;
    const auto pod = ledgerPodOf(world);
    EXPECT_EQ(base::dumpJson(pod["spec"]["imagePullSecrets"]),
              R"([{"name":"shared"},{"name":"own"}])");
    EXPECT_EQ(base::textAt(pod, "/spec/tolerations/0/key"), "team");
}

}  // namespace
