#include "api/status/sharding.h"

namespace api {

void TypeChanges::declare(StatusFields& f) {
    f.number("count", count, kCount, "Rises with each such move.");
    f.time("lastSeenAt", lastSeenAt, "When it last rose.", {64});
}

void Shard::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "Its name at the pooler.");
    f.number("cluster", cluster, kSmallCount, "The cluster that has it; absent if none does.");
    f.flag("inApp", inApp, "True while its name leads to the database `app`.");
    f.number("target", target, kSmallCount, "The cluster that it has to move to.");
    f.nonZero("moves", moves, kCount, "How often the shard has changed its cluster.");
    f.number("sizeMiB", sizeMiB, kCount,
             "Its size, within 5 percent. Before the split, an equal share of `tables`.");
    f.number("transactionsPerSecond", transactionsPerSecond, kCount,
             "On the primary, over 15 seconds and within 25 percent.");
}

void ShardMove::declare(StatusFields& f) {
    f.text("name", name, {63}, "The shard or database.");
    f.number("to", to, kSmallCount, "Its new cluster.");
    f.evenIfEmpty().word("step", step, "`Preparing`, `Copying`, `CatchingUp` or `Comparing`.",
                         StatusText{63});
}

void FinishedMove::declare(StatusFields& f) {
    f.text("name", name, {63}, "The shard or database.");
    f.number("to", to, kSmallCount, "Its new cluster.");
    f.number("seconds", seconds, kCount, "Duration of the move.");
    f.number("pauseMilliseconds", pauseMilliseconds, kCount, "How long its clients waited.");
}

void KeptCopy::declare(StatusFields& f) {
    f.require({"name"});
    f.text("name", name, {63}, "The shard or database.");
    f.number("cluster", cluster, kSmallCount, "The cluster that has the copy.");
    f.evenIfEmpty().text("why", why, {512}, "Why it was not dropped.");
}

void ClusterStatus::declare(StatusFields& f) {
    f.require({"number"});
    f.number("number", number, kSmallCount, "Its number.");
    f.text("name", name, {63}, "Name of its StatefulSet.");
    f.boolean("ready", ready, "Whether it has all its members, and can take shards.");
    f.number("poolSize", poolSize, kCount,
             "Connections of each pooler pod for each of its shards.");
    f.flag("empty", empty,
           "True if it is beyond `sharding.clusters` and has no data, so that it is removed.");
    f.object("database", database, "The PostgreSQL pods.");
    f.object("backup", backup, "The backups of the database.");
}

bool ShardingStatus::hasCluster(int64_t number) const {
    return std::ranges::contains(clusters, number, &ClusterStatus::number);
}

const ClusterStatus& ShardingStatus::cluster(int64_t number) const {
    static const ClusterStatus kUnlisted;
    const auto found = std::ranges::find(clusters, number, &ClusterStatus::number);
    return found == clusters.end() ? kUnlisted : *found;
}

void ShardingStatus::declare(StatusFields& f) {
    f.text("summary", summary, {32}, "Shards and clusters, for display.");
    f.flag("named", named, "True once the poolers have had the name of every shard.");
    f.boolean("bound", bound, "Whether new pods of the application get DATABASE_SHARD_URL.");
    f.flag("holdsData", holdsData,
           "True if data has left the database `app` or cluster 0, so that `sharding` cannot be "
           "removed.");
    f.flag("checking", checking,
           "True until the shards' schema has been checked after a migration or a change of "
           "`sharding`.");
    f.flag("migrationWaits", migrationWaits,
           "True while the release's migration waits for the split to end.");
    f.object("typeChanges", typeChanges,
             "Moves that changed the OIDs of types, after which web pods and workers are rolled.");
    f.text("heldFor", heldFor, {63}, "The migration during which no shard moves.");
    f.number("appPoolSize", appPoolSize, kCount,
             "Connections of each pooler pod for the database `app`.");
    f.list("shards", shards, {.most = 320, .itemAbout = "One shard or database."},
           "The shards by number, and then the databases that can move.");
    f.object("move", move, "The move in progress.");
    f.object("lastMove", lastMove, "The last move that finished.");
    f.number("copiedTablesLagSeconds", copiedTablesLagSeconds, kCount,
             "How far the slowest shard's `copiedTables` are behind `app`, rounded down. It is 0 "
             "below 5 seconds.");
    f.list("keptCopies", keptCopies, {.most = 8, .itemAbout = "One copy."},
           "Old copies that stay until `kubectl scalableapp shards discard`.");
    f.list("clusters", clusters, {.most = 16, .itemAbout = "One cluster."},
           "The clusters that run. For cluster 0, see `status.database` and `status.backup`.");
}

}  // namespace api
