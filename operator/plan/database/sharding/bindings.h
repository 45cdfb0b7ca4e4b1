// The variables with which an application reaches its shards. The operator cannot read or change a
// Secret, so the kubelet puts the login into each URL.
//
//   plan::urlOf(app, "shop-pooler", "shard_3", "");
//   // "postgresql://$(DATABASE_SHARD_USERNAME):$(DATABASE_SHARD_PASSWORD)@shop-pooler.ns.svc:5432/shard_3"
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "plan/database/names.h"
#include "plan/database/sharding/map.h"
#include "plan/tier.h"

namespace plan {

// `owner`: one of `database.databases`; empty: the application's own login.
std::string urlOf(const api::ScalableApp& app, const std::string& service,
                  const std::string& database, const std::string& owner);

// Adds the addresses that bypass the pooler, which change when a shard moves. `shard`: the one that
// DATABASE_URL leads to, instead of `app`. `withEveryShard`: as DATABASE_SHARD_0_URL and so on.
void addDirectUrls(const api::ScalableApp& app, std::optional<int64_t> shard, bool withEveryShard,
                   std::vector<api::EnvVar>& out);

// A running application gets the variables only when every pooler has the names.
bool shardsAreBound(const api::ScalableApp& app);

// Whether one of `database.databases` is bound through the pooler, so that it can move.
bool isRouted(const api::ScalableApp& app, const std::string& database);

// Tier::recover: the pods keep the variables that they have until the mover has reported.
void recoverShardBindings(const api::ScalableApp& app, const Observed& observed,
                          api::Remembered& out);

std::vector<Binding> shardBindings(const api::ScalableApp& app);

}  // namespace plan
