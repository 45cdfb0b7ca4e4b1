// Steps for walks that are written by hand.
#pragma once

#include "plan/model/walk.h"

namespace model_test {

inline constexpr const char* kEnterMaintenance = R"({"maintenance": {"enabled": true}})";
inline constexpr const char* kAddEdges =
    R"({"cdn": {"paths": [{"match": "/a", "ttlSeconds": 60}]}})";
inline constexpr const char* kSecondImage = R"({"web": {"image": "shop:2"}})";
inline constexpr const char* kWithCanary = R"({"web": {"canary": {}}})";

inline Step stepOf(const char* patch, int rounds = kUntilRest, Mishap mishap = Mishap::None) {
    return {.edit = editByPatch(patch), .mishap = mishap, .rounds = rounds};
}

}  // namespace model_test
