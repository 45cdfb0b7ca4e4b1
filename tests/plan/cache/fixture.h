// A fixture with real Redis members that hold some keys. It prints their logs if the test fails.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <iostream>
#include <memory>
#include <thread>

#include "plan/cache/members.h"

namespace cache_test {

inline constexpr int kKeys = 1000;

class CacheMembers : public testing::Test {
  protected:
    void SetUp() override {
        if (Members::missing()) {
            GTEST_SKIP() << "redis-server is not installed";
        }
    }
    void TearDown() override {
        if (HasFailure() && members_) {
            for (size_t i = 0; i < 3; ++i) {
                std::cout << "member " << i << ":\n" << members_->log(i) << "\n";
            }
        }
    }

    void begin(const Settings& settings = {}) {
        members_ = std::make_unique<Members>(settings);
        members_->start();
        ASSERT_TRUE(members_->settled());
        members_->fill(leader(), "key", kKeys);
        // Redis replicates asynchronously, so killing the primary too early would lose keys.
        for (int i = 0; i < 100 && !allHave(kKeys); ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
        }
        ASSERT_TRUE(allHave(kKeys));
    }

    void beginSingle(Settings settings = {}) {
        settings.single = true;
        members_ = std::make_unique<Members>(settings);
        members_->startRedis(0);
        ASSERT_TRUE(eventually([&] { return members_->keys(0) == 0; }));
        members_->fill(0, "key", kKeys);
    }

    static bool eventually(const std::function<bool()>& holds) {
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
        while (!holds()) {
            if (std::chrono::steady_clock::now() > end) {
                return false;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
        }
        return true;
    }

    bool allHave(int keys) const {
        return members_->keys(0) == keys && members_->keys(1) == keys && members_->keys(2) == keys;
    }

    size_t leader() { return static_cast<size_t>(std::max(0, members_->primary())); }

    // Expects that all three members have all keys.
    void expectAll(int keys = kKeys) {
        ASSERT_TRUE(members_->settled());
        for (size_t i = 0; i < 3; ++i) {
            EXPECT_EQ(members_->keys(i), keys) << "member " << i;
        }
    }

    std::unique_ptr<Members> members_;
};

}  // namespace cache_test
