// Helpers for walks whose steps are fixed and not random.
#pragma once

#include <gtest/gtest.h>

#include <vector>

#include "plan/model/walk.h"

namespace model_test {

inline constexpr const char* kEnterMaintenance = R"({"maintenance": {"enabled": true}})";
inline constexpr const char* kAddEdges =
    R"({"cdn": {"paths": [{"match": "/a", "ttlSeconds": 60}]}})";
inline constexpr const char* kSecondImage = R"({"web": {"image": "shop:2"}})";
inline constexpr const char* kWithCanary = R"({"web": {"canary": {}}})";

inline constexpr const char* kRefusedDatabase =
    R"({"web": {"image": "shop:2"}, "database": {"resources": {"limits": {"memory": "64Mi"}}}})";

inline Step stepOf(const char* patch, int rounds = kUntilRest, Mishap mishap = Mishap::None) {
    return {.edit = editByPatch(patch), .mishap = mishap, .rounds = rounds};
}

// Runs the steps with `orders` different orders of events, and fails on any violation.
inline void expectEveryPromiseKept(std::vector<Step> steps, uint32_t orders = 2) {
    for (uint32_t seed = 1; seed <= orders; ++seed) {
        for (size_t i = 0; i < steps.size(); ++i) {
            steps[i].seed = seed * 100 + static_cast<uint32_t>(i);
        }
        if (const auto result = walk(steps); result.violation) {
            FAIL() << result.violation->what() << "\n" << result.story;
        }
    }
}

}  // namespace model_test
