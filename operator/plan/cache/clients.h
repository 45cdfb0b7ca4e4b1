// The client limits of a Redis set, and the warning when a limit is nearly reached.
#pragma once

#include <cstdint>
#include <vector>

#include "plan/cache/sets.h"

namespace plan {

inline constexpr int64_t kMostRedisClients = 48'000;

// Returns how many clients can be active at once. Idle clients take far less memory, so Redis
// admits more.
int64_t redisClientRoom(int64_t memoryMiB);

// Returns the lowest `memoryMiB` at which all clients that the proxies admit can be active at once.
int64_t redisSafeMiB();

// The default memory limit of each member's proxy.
int64_t redisProxyMiB(int64_t memoryMiB);

// Sets the limits of Redis and its proxy in a pod template that already has its overrides.
void setRedisClientLimits(const CacheSet& set, base::Json& pod);

// Returns whether the reply to kWriteCheck shows that Redis is near its client limit.
bool redisIsNearClientLimit(const PodAnswer& answer, int64_t memoryMiB);

void warnOfRedisClients(const CacheSet& set, const Observed& observed, std::vector<Warning>& out);

}  // namespace plan
