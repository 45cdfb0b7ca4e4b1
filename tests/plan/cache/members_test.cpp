// What a set of Redis keeps, whatever restarts first: real servers, started as pods start them.
#include <csignal>
#include <filesystem>

#include "plan/cache/fixture.h"
#include "reconcile/ask.h"

namespace {

using namespace cache_test;

TEST_F(CacheMembers, PrimaryThatRestartsEmptyWipesNobody) {
    ASSERT_NO_FATAL_FAILURE(begin());
    size_t before = leader();
    members_->killRedis(before);
    members_->forget(before);
    members_->startRedis(before);
    expectAll();
    EXPECT_NE(leader(), before);
}

// Sentinel learns replicas from their primary, every 10 s: it has to know them from the start.
TEST_F(CacheMembers, PrimaryThatDiesAtOnceIsReplaced) {
    ASSERT_NO_FATAL_FAILURE(begin());
    members_->kill(leader());
    EXPECT_TRUE(members_->settled(1));
    EXPECT_EQ(members_->keys(leader()), kKeys);
}

TEST_F(CacheMembers, PrimaryThatHangsIsReplacedAndFollowsWhenItWakes) {
    ASSERT_NO_FATAL_FAILURE(begin({.environment = {"CHECK_TIMEOUT=1000ms"}}));
    const size_t hung = leader();
    members_->startProxy(0);
    const auto writes = [&](const char* key) {
        return eventually([&] {
            return members_->ask(0, {"-p", "6380", "set", key, "1"}) == "OK\n";
        });
    };
    ASSERT_TRUE(writes("key1"));
    members_->signalRedis(hung, SIGSTOP);
    EXPECT_TRUE(writes("during"));
    members_->signalRedis(hung, SIGCONT);
    expectAll(kKeys + 1);
    EXPECT_NE(leader(), hung);
}

// Nobody names a primary yet when the first member is ready to begin.
TEST_F(CacheMembers, SentinelsMayComeLate) {
    members_ = std::make_unique<Members>();
    for (size_t i = 0; i < 3; ++i) {
        members_->startRedis(i);
    }
    std::this_thread::sleep_for(std::chrono::seconds(7));  // longer than they wait for others
    for (size_t i = 0; i < 3; ++i) {
        members_->startSentinel(i);
    }
    EXPECT_TRUE(members_->settled());
}

// A sentinel whose connection is broken for good takes a whole processor.
TEST_F(CacheMembers, SentinelThatIsBusyGetsNewConnections) {
    ASSERT_NO_FATAL_FAILURE(begin());
    EXPECT_TRUE(members_->renewsLinks(0, 1));
}

// Their sentinels forgot who leads and take the first member for it, which has nothing.
TEST_F(CacheMembers, OneThatKeptTheDataIsEnough) {
    ASSERT_NO_FATAL_FAILURE(begin());
    members_->killRedis(0);
    ASSERT_TRUE(members_->settled(1));
    members_->startRedis(0);
    ASSERT_TRUE(members_->settled());
    size_t kept = leader();
    ASSERT_NE(kept, 0U);
    for (size_t i = 0; i < 3; ++i) {
        if (i != kept) {
            members_->kill(i);
            members_->forget(i);
            members_->start(i);
        }
    }
    expectAll();
}

TEST_F(CacheMembers, ReplicaThatKeptTheDataIsEnough) {
    ASSERT_NO_FATAL_FAILURE(begin());
    size_t kept = (leader() + 1) % 3;
    for (size_t i = 0; i < 3; ++i) {
        if (i != kept) {
            members_->kill(i);
            members_->forget(i);
            members_->start(i);
        }
    }
    expectAll();
    EXPECT_EQ(leader(), kept);
}

TEST_F(CacheMembers, RollingRestartKeepsAll) {
    ASSERT_NO_FATAL_FAILURE(begin());
    for (size_t i = 0; i < 3; ++i) {
        members_->stop(i);
        members_->forget(i);
        members_->start(i);
        ASSERT_TRUE(members_->settled());
    }
    expectAll();
}

// A set that was created with one password keeps it.
TEST_F(CacheMembers, RollingRestartKeepsAllWithASharedLogin) {
    ASSERT_NO_FATAL_FAILURE(begin({.separateLogins = false}));
    for (size_t i = 0; i < 3; ++i) {
        members_->stop(i);
        members_->forget(i);
        members_->start(i);
        ASSERT_TRUE(members_->settled());
    }
    expectAll();
}

TEST_F(CacheMembers, PrimaryThatIsToldToGoHandsOver) {
    ASSERT_NO_FATAL_FAILURE(begin());
    size_t before = leader();
    members_->stop(before);
    EXPECT_TRUE(members_->settled(1));
    EXPECT_NE(leader(), before);
    EXPECT_EQ(members_->keys(leader()), kKeys);
}

// With a ping each second, nearly every handover would leave one replica ahead of the new primary.
TEST_F(CacheMembers, AHandoverNeedsNoFullCopy) {
    ASSERT_NO_FATAL_FAILURE(begin({.environment = {"PARAMETERS=repl-ping-replica-period 1"}}));
    members_->stop(leader());
    ASSERT_TRUE(members_->settled(1));
    EXPECT_NE(members_->ask(leader(), {"info", "stats"}).find("sync_full:0"), std::string::npos);
}

TEST_F(CacheMembers, WithAppendOnlyAllCanDie) {
    ASSERT_NO_FATAL_FAILURE(begin({.appendOnly = true}));
    for (size_t i = 0; i < 3; ++i) {
        members_->kill(i);
    }
    members_->start();
    expectAll();
}

// The steps by which the operator gives volumes to a cache that holds jobs.
TEST_F(CacheMembers, ASingleMemberWithoutAVolumeKeepsItsDataOnTheWayToOne) {
    ASSERT_NO_FATAL_FAILURE(beginSingle());
    members_->reconfigure({.appendOnly = true});
    members_->start(1);
    members_->start(2);
    ASSERT_TRUE(eventually([&] { return allHave(kKeys); }));
    for (size_t i = 0; i < 3; ++i) {
        // The pod of a single member has no preStop hook.
        i == 0 ? members_->kill(i) : members_->stop(i);
        members_->forget(i);
        members_->start(i);
        ASSERT_TRUE(members_->settled());
    }
    for (size_t i = 3; i-- > 0;) {
        members_->stop(i);
    }
    members_->reconfigure({.appendOnly = true, .single = true});
    members_->startRedis(0);
    EXPECT_TRUE(eventually([&] { return members_->keys(0) == kKeys; }));
}

// The addresses belong to Services, which go with the tier; the volumes stay.
TEST_F(CacheMembers, WithAppendOnlyTheyComeBackAtOtherAddresses) {
    ASSERT_NO_FATAL_FAILURE(begin({.appendOnly = true}));
    size_t before = leader();
    members_->killRedis(before);
    ASSERT_TRUE(members_->settled(1));
    size_t last = leader();
    members_->startRedis(before);
    ASSERT_TRUE(members_->settled());
    members_->fill(last, "late", kKeys);
    for (size_t i = 0; i < 3; ++i) {
        members_->kill(i);
    }
    members_->move();
    members_->start();
    expectAll(2 * kKeys);
}

// What was away for long has an old data set, and a sentinel that thinks it leads.
TEST_F(CacheMembers, OldDataNeverLeads) {
    ASSERT_NO_FATAL_FAILURE(begin({.appendOnly = true}));
    size_t old = leader();
    members_->kill(old);
    ASSERT_TRUE(members_->settled(1));
    members_->age(old);
    members_->fill(leader(), "new", kKeys);
    size_t last = leader();
    for (size_t i = 0; i < 3; ++i) {
        members_->kill(i);
    }
    // Not with the one that led last: the other replica has what it had.
    size_t other = 3 - old - last;
    members_->start(old);
    members_->start(other);
    ASSERT_TRUE(members_->settled(1));
    EXPECT_EQ(leader(), other);
    members_->start(last);
    expectAll(2 * kKeys);
}

// Addresses of pods move on: without a password of its own the set would copy whoever has one now.
TEST_F(CacheMembers, StrangerAtThePrimarysAddressIsNotCopied) {
    ASSERT_NO_FATAL_FAILURE(begin());
    size_t before = leader();
    members_->killRedis(before);
    members_->putStranger(before);
    ASSERT_TRUE(members_->settled(1));
    EXPECT_NE(leader(), before);
    EXPECT_EQ(members_->keys(leader()), kKeys);
}

// HAProxy assumes that a server is up until its first check, and the kubelet probes immediately.
TEST_F(CacheMembers, IsNotReadyBeforeItsRedisWasChecked) {
    members_ = std::make_unique<Members>(Settings{.environment = {"CHECK_TIMEOUT=1000ms"}});
    std::filesystem::create_directories(members_->folder(0));
    const auto readiness = [&] {
        const auto answer = reconcile::askAll(
            {{.address = members_->address(0), .port = 6382, .path = "/ready"}}, {})[0];
        return answer ? answer->status : 0;
    };
    members_->startProxy(0);
    ASSERT_TRUE(eventually([&] {
        EXPECT_NE(readiness(), 200);
        return members_->log(0).find("Server named2/sentinel2 is DOWN") != std::string::npos;
    }));
    EXPECT_EQ(readiness(), 503);

    members_->start();
    EXPECT_TRUE(eventually([&] { return readiness() == 200; }));
}

}  // namespace
