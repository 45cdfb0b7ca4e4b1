// The environment variables with which an application reaches its shards. The operator cannot read
// or change a Secret, so each URL refers to the login as $(VARIABLE), which the kubelet expands.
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

// Returns the URL of `database` at `service`. `owner` is the name of an entry of
// `database.databases` whose login is used, or empty for the application's own login.
std::string urlOf(const api::ScalableApp& app, const std::string& service,
                  const std::string& database, const std::string& owner);

// Adds variables with database URLs that bypass the pooler. Such a URL changes when its shard moves
// to another cluster. If `shard` is set, DATABASE_URL points to that shard instead of the unsharded
// database. `withEveryShard` adds DATABASE_SHARD_0_URL and so on.
void addDirectUrls(const api::ScalableApp& app, std::optional<int64_t> shard, bool withEveryShard,
                   std::vector<api::EnvVar>& out);

// Whether the pods get the shard variables. A running application gets them only when every pooler
// can route to all shards.
bool shardsAreBound(const api::ScalableApp& app);

// Whether pods reach this entry of `database.databases` through the pooler. That lets the database
// move to another cluster.
bool isRouted(const api::ScalableApp& app, const std::string& database);

// After the status was lost, reads from the running pods whether they have the shards' environment
// variables. Otherwise the variables would be removed until the shard mover reports again.
void recoverShardBindings(const api::ScalableApp& app, const Observed& observed,
                          api::AppStatus& out);

std::vector<Binding> shardBindings(const api::ScalableApp& app);

}  // namespace plan
