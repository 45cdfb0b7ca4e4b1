// How many clients a set of Redis has room for, and the warning when it is nearly full.
//
//   plan::redisClientRoom(256);   // 1536
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

inline constexpr int64_t kMostRedisClients = 48'000;

// The clients that can be active at once. Idle ones take far less memory, so more are admitted.
int64_t redisClientRoom(int64_t memoryMiB);

// The `memoryMiB` from which all the clients that the proxies admit can be active at once.
int64_t redisSafeMiB();

// The default memory limit of each member's proxy.
int64_t redisProxyMiB(int64_t memoryMiB);

// Sets the limits of Redis and its proxy in a pod template that already has its overrides.
void setRedisClientLimits(const CacheSet& set, base::Json& pod);

// Of the answer to kWriteCheck.
bool redisIsNearClientLimit(const PodAnswer& answer, int64_t memoryMiB);

void warnOfRedisClients(const CacheSet& set, const Observed& observed, std::vector<Warning>& out);

}  // namespace plan
