// Members start on whatever a crash or a power loss left on their volume, and repaired data never
// replaces complete data.
#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>

#include "plan/cache/fixture.h"
#include "support/files.h"

namespace {

using namespace cache_test;
using testing::HasSubstr;
namespace fs = std::filesystem;

class CacheRepair : public CacheMembers {
  protected:
    // The append-only file with this ending.
    fs::path file(size_t place, const std::string& ending) const {
        fs::path out;
        for (const auto& one :
             fs::directory_iterator(members_->folder(place) + "/redis/appendonlydir")) {
            out = one.path().string().ends_with(ending) ? std::max(out, one.path()) : out;
        }
        return out;
    }
    static void appendZeros(const fs::path& path) {
        std::ofstream(path, std::ios::app) << std::string(4096, '\0');
    }
    static void halve(const fs::path& path) { fs::resize_file(path, fs::file_size(path) / 2 + 3); }

    bool logs(size_t place, const std::string& text) const {
        return eventually([&] { return members_->log(place).find(text) != std::string::npos; });
    }

    // A set whose last keys are in the incremental file of each member.
    void beginAndKillAll(size_t& primary) {
        ASSERT_NO_FATAL_FAILURE(begin({.appendOnly = true, .environment = {"PATIENCE=2"}}));
        for (size_t i = 0; i < 3; ++i) {
            ASSERT_TRUE(
                eventually([&] { return fs::exists(members_->folder(i) + "/redis/in-step"); }));
        }
        primary = leader();
        members_->fill(primary, "late", kKeys);
        ASSERT_TRUE(eventually([&] { return allHave(2 * kKeys); }));
        for (size_t i = 0; i < 3; ++i) {
            members_->kill(i);
        }
    }

    void restartsWithAllKeys() {
        members_->startRedis(0);
        EXPECT_TRUE(eventually([&] { return members_->keys(0) == kKeys; }));
        members_->killRedis(0);
    }
};

TEST_F(CacheRepair, SingleMemberStartsOnTornFiles) {
    ASSERT_NO_FATAL_FAILURE(beginSingle({.appendOnly = true}));
    members_->killRedis(0);
    const auto increment = file(0, ".incr.aof");
    const auto manifest = file(0, ".manifest");

    appendZeros(increment);
    const auto torn = support::contentOf(increment);
    restartsWithAllKeys();
    EXPECT_EQ(
        support::contentOf(members_->folder(0) + "/redis/broken/" + increment.filename().string()),
        torn);

    std::ofstream(increment, std::ios::app) << "*3\r\n$3\r\nSET\r\n$4\r\nha";
    restartsWithAllKeys();
    appendZeros(manifest);
    restartsWithAllKeys();
    fs::resize_file(manifest, support::contentOf(manifest).find('\n') + 1);
    restartsWithAllKeys();
    fs::remove(manifest);
    restartsWithAllKeys();
    appendZeros(members_->folder(0) + "/redis/redis.conf");
    restartsWithAllKeys();
}

TEST_F(CacheRepair, OnlyCopyIsNotGivenUp) {
    ASSERT_NO_FATAL_FAILURE(beginSingle({.appendOnly = true}));
    members_->killRedis(0);
    const auto base = file(0, ".base.rdb");
    halve(base);
    members_->startRedis(0);
    EXPECT_TRUE(logs(0, "kubectl -n ns delete pvc/data-shop-redis-0 pod/shop-redis-0"));
    EXPECT_TRUE(fs::exists(base));
}

// Valkey reports the formats of later Redis versions in other words than Redis does.
TEST_F(CacheRepair, DataOfANewerRedisIsNotTakenForCorrupted) {
    ASSERT_NO_FATAL_FAILURE(beginSingle({.appendOnly = true}));
    members_->killRedis(0);
    const auto base = file(0, ".base.rdb");
    const auto content = support::contentOf(base);
    std::ofstream(base) << "REDIS0079" << content.substr(9);
    members_->startRedis(0);
    EXPECT_TRUE(logs(0, "a newer Redis wrote this data: set cache.image back"));
}

// A replica leaves the file when it copies the primary.
TEST_F(CacheRepair, MemberWithoutPersistenceIgnoresAnOldDump) {
    ASSERT_NO_FATAL_FAILURE(beginSingle());
    ASSERT_EQ(members_->admin(0, {"save"}), "OK\n");
    members_->killRedis(0);
    halve(members_->folder(0) + "/redis/dump.rdb");
    members_->startRedis(0);
    EXPECT_TRUE(eventually([&] { return members_->keys(0) == 0; }));
}

TEST_F(CacheRepair, CompleteDataLeadsAlthoughItsOwnFilesAreTorn) {
    size_t primary = 0;
    ASSERT_NO_FATAL_FAILURE(beginAndKillAll(primary));
    const size_t whole = (primary + 1) % 3;
    halve(file(primary, ".incr.aof"));
    halve(file((primary + 2) % 3, ".base.rdb"));
    const auto sentinel = members_->folder(whole) + "/sentinel/sentinel.conf";
    fs::resize_file(sentinel, support::contentOf(sentinel).find("sentinel monitor") + 40);
    appendZeros(sentinel);
    appendZeros(members_->folder(primary) + "/sentinel/sentinel.conf");
    fs::remove(members_->folder(whole) + "/redis/in-step");
    appendZeros(members_->folder(whole) + "/redis/changed");
    // Of unknown age, it ranks above a member that lost an unknown part.
    fs::resize_file(file(primary, ".manifest"), 0);
    members_->start();
    expectAll(2 * kKeys);
    EXPECT_EQ(leader(), whole);
}

TEST_F(CacheRepair, TruncatedMembersWaitForTheCompleteOne) {
    size_t primary = 0;
    ASSERT_NO_FATAL_FAILURE(beginAndKillAll(primary));
    const size_t whole = (primary + 1) % 3;
    for (size_t place : {primary, (primary + 2) % 3}) {
        halve(file(place, ".incr.aof"));
        members_->start(place);
    }
    ASSERT_TRUE(eventually([&] {
        return (members_->log(primary) + members_->log((primary + 2) % 3))
                   .find("waits for the missing member") != std::string::npos;
    }));
    members_->start(whole);
    expectAll(2 * kKeys);
    EXPECT_EQ(leader(), whole);
}

TEST_F(CacheRepair, SetWhoseMembersAreAllTornComesBack) {
    size_t primary = 0;
    ASSERT_NO_FATAL_FAILURE(beginAndKillAll(primary));
    for (size_t i = 0; i < 3; ++i) {
        appendZeros(file(i, ".incr.aof"));
    }
    members_->start();
    expectAll(2 * kKeys);
    EXPECT_THAT(members_->log(primary), HasSubstr("was cut after"));
}

}  // namespace
