// The settings that the operator sends to the programs in the database's pods (the bundle), and the
// tags that members report back. The other side is operator/patroni/contract.py, and the fixtures
// in tests/contract keep the two sides in agreement.
//
// Each struct lists its JSON keys in `keys`. Running members keep their bundle across operator
// upgrades, so add keys but never rename one. Keep their order too, because some of this JSON is
// part of pod templates. An empty optional is not sent. A key that is missing or has another type
// leaves its field unchanged.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.h"

namespace plan::contract {

// The protocol version. Raise it when one side has to know that the other supports something new.
inline constexpr int64_t kProtocol = 1;

// Fixed markers in the members' messages, which refusals.cpp reads.
inline constexpr std::string_view kInitdbFailed = "initdb failed: ";
inline constexpr std::string_view kRestoreFailed = "restore failed: ";
inline constexpr std::string_view kNeedsGiB = " (needsGiB=";
inline constexpr std::string_view kMajorOfData = "the data is of PostgreSQL ";
inline constexpr std::string_view kMajorOfBackup = "restore failed: the backup is of PostgreSQL ";
inline constexpr std::string_view kMajorOfPeer = " runs PostgreSQL ";
inline constexpr std::string_view kOtherArchitecture = "reads them differently";
// The start of a GuardFinding's message about a deadlock (DEADLOCK in patroni/guard/locks.py).
inline constexpr std::string_view kDeadlock = "it was in a deadlock";

// These functions are instantiated only for the types that contract.cpp lists.
template <class Value>
base::Json toJson(const Value& value);
template <class Value>
Value fromJson(const base::Json& json);

// Settings, which the operator sends to the bundle.

struct Bucket {
    std::string endpoint = {};
    std::string bucket = {};
    std::string region = {};
    std::string path = {};
    std::string secretName = {};
    std::optional<std::string> account = {};  // the Azure storage account

    static void keys(auto& self, auto& key) {
        key("endpoint", self.endpoint);
        key("bucket", self.bucket);
        key("region", self.region);
        key("path", self.path);
        key("secretName", self.secretName);
        key("account", self.account);
    }
};

// A bucket in one of the supported object stores. At most one field is set.
struct Buckets {
    std::optional<Bucket> s3 = {};
    std::optional<Bucket> gcs = {};
    std::optional<Bucket> azure = {};

    static void keys(auto& self, auto& key) {
        key("s3", self.s3);
        key("gcs", self.gcs);
        key("azure", self.azure);
    }
};

struct Repository {
    std::string encryptionSecretName = {};
    Buckets buckets = {};
    std::optional<std::string> host = {};  // the backup pod's host, if there is no bucket
    std::optional<std::string> id = {};    // changes whenever the destination changes

    static void keys(auto& self, auto& key) {
        key("encryptionSecretName", self.encryptionSecretName);
        Buckets::keys(self.buckets, key);
        key("host", self.host);
        key("id", self.id);
    }
};

struct RestoreSource {
    std::optional<std::string> host = {};
    std::optional<std::string> caSecretName = {};
    Buckets buckets = {};
    std::optional<std::string> encryptionSecretName = {};
    std::optional<std::string> folder = {};  // the subfolder of a cluster other than 0
    std::optional<std::string> ownUid = {};  // the bucket folder of this UID is never restored

    static void keys(auto& self, auto& key) {
        key("host", self.host);
        key("caSecretName", self.caSecretName);
        Buckets::keys(self.buckets, key);
        key("encryptionSecretName", self.encryptionSecretName);
        key("folder", self.folder);
        key("ownUid", self.ownUid);
    }
};

struct Restore {
    RestoreSource source = {};
    std::string targetTime = {};
    std::string application = {};  // NAMESPACE/NAME of the application to restore into
    std::optional<bool> allowDamaged = {};

    static void keys(auto& self, auto& key) {
        key("source", self.source);
        key("targetTime", self.targetTime);
        key("for", self.application);
        key("allowDamaged", self.allowDamaged);
    }
};

struct Import {
    std::string id = {};
    std::string request = {};

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("request", self.request);
    }
};

struct DeclaredDatabase {
    std::string name = {};
    std::vector<std::string> extensions = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("extensions", self.extensions);
    }
};

struct DeclaredRole {
    std::string name = {};
    std::string access = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("access", self.access);
    }
};

struct Objects {
    std::vector<std::string> extensions = {};
    std::vector<std::string> preloaded = {};
    std::vector<DeclaredDatabase> databases = {};
    std::vector<DeclaredRole> roles = {};
    std::string owner = {};
    std::optional<int64_t> cluster = {};
    std::optional<std::string> id = {};

    static void keys(auto& self, auto& key) {
        key("extensions", self.extensions);
        key("preloaded", self.preloaded);
        key("databases", self.databases);
        key("roles", self.roles);
        key("owner", self.owner);
        key("cluster", self.cluster);
        key("id", self.id);
    }
};

struct ShardedTable {
    std::string name = {};
    std::string column = {};
    std::optional<std::vector<std::string>> uniqueWithinShard = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("key", self.column);
        key("uniqueWithinShard", self.uniqueWithinShard);
    }
};

struct Tables {
    std::vector<ShardedTable> sharded = {};
    std::vector<std::string> copied = {};

    static void keys(auto& self, auto& key) {
        key("sharded", self.sharded);
        key("copied", self.copied);
    }
};

struct Hosts {
    std::string write = {};
    std::string read = {};

    static void keys(auto& self, auto& key) {
        key("write", self.write);
        key("read", self.read);
    }
};

struct Sharding {
    int64_t logicalShards = 0;
    std::map<std::string, int64_t> target = {};  // the target cluster of each shard or database
    Tables tables = {};
    std::vector<std::string> extensions = {};
    bool paused = false;
    std::string hold = {};  // work that blocks shard moves; empty: none
    bool backups = false;
    int64_t connections = 0;
    std::vector<int64_t> ready = {};
    std::vector<int64_t> accepting = {};
    std::map<int64_t, Hosts> hosts = {};
    std::optional<std::string> id = {};
    std::optional<bool> createdSharded = {};
    std::optional<bool> twoRegions = {};
    // The pool size in each pooler: for each shard or database on a cluster, and for the database
    // `app`.
    std::optional<std::map<int64_t, int64_t>> pools = {};
    std::optional<int64_t> appPool = {};
    std::optional<bool> migrationIsDue = {};  // `tables` may name tables not yet migrated

    static void keys(auto& self, auto& key) {
        key("logicalShards", self.logicalShards);
        key("target", self.target);
        key("tables", self.tables);
        key("extensions", self.extensions);
        key("paused", self.paused);
        key("hold", self.hold);
        key("backups", self.backups);
        key("connections", self.connections);
        key("ready", self.ready);
        key("accepting", self.accepting);
        key("hosts", self.hosts);
        key("id", self.id);
        key("createdSharded", self.createdSharded);
        key("twoRegions", self.twoRegions);
        key("pools", self.pools);
        key("appPool", self.appPool);
        key("migrationIsDue", self.migrationIsDue);
    }
};

// Another cluster of the sharded database in this region.
struct Sibling {
    std::string scope = {};  // the cluster's Patroni scope
    std::string host = {};   // the host of its counterpart in the other region
    int64_t port = 0;

    static void keys(auto& self, auto& key) {
        key("scope", self.scope);
        key("host", self.host);
        key("port", self.port);
    }
};

struct Regions {
    std::string name = {};
    std::string primary = {};
    int64_t term = 0;
    int64_t forceTerm = 0;
    int64_t discardTerm = 0;
    std::optional<std::string> peer = {};
    std::optional<std::string> host = {};
    std::optional<int64_t> port = {};
    std::optional<bool> drained = {};  // the drain has ended, so a handover may begin
    std::optional<std::string> purge = {};
    std::optional<std::string> release = {};
    std::optional<bool> migrated = {};
    std::optional<int64_t> cluster = {};  // the cluster's number, only with sharding
    std::optional<std::map<int64_t, Sibling>> siblings = {};
    std::optional<std::string> releases = {};
    // The term of the last takeover after which Redis was flushed. It is empty without Redis.
    std::optional<int64_t> flushed = {};
    // For a handover: the time up to which this region has started each job's runs.
    std::optional<std::map<std::string, int64_t>> jobs = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("primary", self.primary);
        key("term", self.term);
        key("force_term", self.forceTerm);
        key("discard_term", self.discardTerm);
        key("peer", self.peer);
        key("host", self.host);
        key("port", self.port);
        key("drained", self.drained);
        key("purge", self.purge);
        key("release", self.release);
        key("migrated", self.migrated);
        key("cluster", self.cluster);
        key("siblings", self.siblings);
        key("releases", self.releases);
        key("flushed", self.flushed);
        key("jobs", self.jobs);
    }
};

struct GuardedRun {
    std::string id = {};  // identifies one attempt to migrate
    int64_t maxBlockSeconds = 0;
    bool accept = false;  // only report findings, and do not block the migration

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("maxBlockSeconds", self.maxBlockSeconds);
        key("accept", self.accept);
    }
};

struct Guard {
    std::string release = {};  // changes when another release has rolled out
    std::optional<GuardedRun> run = {};
    std::optional<bool> canary = {};  // canary pods may send statements too

    static void keys(auto& self, auto& key) {
        key("release", self.release);
        key("run", self.run);
        key("canary", self.canary);
    }
};

// The key `scalableapp` of Patroni's dynamic configuration, which changes without a restart.
struct Member {
    std::optional<Repository> archive = {};
    std::optional<Import> import = {};
    std::optional<Sharding> sharding = {};
    std::optional<Regions> regions = {};
    std::optional<int64_t> confirmedMajor = {};
    std::optional<bool> backupServer = {};
    std::optional<int64_t> mostWaitingMiB = {};
    std::optional<Objects> objects = {};
    std::optional<std::string> poolers = {};  // the label selector of the pooler pods
    std::optional<bool> reportDiskUsage = {};
    std::optional<int64_t> cluster = {};
    std::optional<int64_t> protocol = {};
    std::optional<Guard> guard = {};
    std::optional<bool> masking = {};  // a copy is loaded, but not masked yet
    // Only members whose tag `instance` has this value may write to `archive`.
    std::optional<std::string> archiveInstance = {};
    // Whether the subscriptions and pg_cron jobs that a restore has switched off stay off.
    std::optional<bool> holdJobs = {};

    static void keys(auto& self, auto& key) {
        key("archive", self.archive);
        key("import", self.import);
        key("sharding", self.sharding);
        key("regions", self.regions);
        key("confirmedMajor", self.confirmedMajor);
        key("backupServer", self.backupServer);
        key("mostWaitingMiB", self.mostWaitingMiB);
        key("objects", self.objects);
        key("poolers", self.poolers);
        key("reportDiskUsage", self.reportDiskUsage);
        key("cluster", self.cluster);
        key("protocol", self.protocol);
        key("guard", self.guard);
        key("masking", self.masking);
        key("archiveInstance", self.archiveInstance);
        key("holdJobs", self.holdJobs);
    }
};

// The key `scalableapp` of patroni.yml, which a member reads when it starts.
struct Startup {
    std::vector<std::string> tlsNames = {};
    std::optional<bool> reindex = {};
    std::optional<Restore> restore = {};

    static void keys(auto& self, auto& key) {
        key("tlsNames", self.tlsNames);
        key("reindex", self.reindex);
        key("restore", self.restore);
    }
};

struct Pooler {
    std::string mode = {};
    int64_t maxClientConnections = 0;
    int64_t poolSize = 0;
    bool tlsRequired = false;
    std::string writeHost = {};
    std::string readHost = {};
    std::string secondHost = {};
    std::string peersHost = {};
    std::vector<std::string> tlsNames = {};
    std::optional<bool> hasSigner = {};
    std::optional<bool> protectsStatements = {};

    static void keys(auto& self, auto& key) {
        key("mode", self.mode);
        key("maxClientConnections", self.maxClientConnections);
        key("poolSize", self.poolSize);
        key("tlsRequired", self.tlsRequired);
        key("writeHost", self.writeHost);
        key("readHost", self.readHost);
        key("secondHost", self.secondHost);
        key("peersHost", self.peersHost);
        key("tlsNames", self.tlsNames);
        key("hasSigner", self.hasSigner);
        key("protectsStatements", self.protectsStatements);
    }
};

struct BackupPod {
    Repository repository = {};
    int64_t retentionDays = 0;
    std::string members = {};  // the host of the members' headless Service
    std::string dataDirectory = {};
    std::string sockets = {};
    std::string volumePath = {};
    std::vector<std::string> tlsNames = {};

    static void keys(auto& self, auto& key) {
        key("repository", self.repository);
        key("retentionDays", self.retentionDays);
        key("members", self.members);
        key("dataDirectory", self.dataDirectory);
        key("sockets", self.sockets);
        key("volumePath", self.volumePath);
        key("tlsNames", self.tlsNames);
    }
};

struct Rehearsal {
    Repository repository = {};
    std::string dataDirectory = {};
    std::string query = {};

    static void keys(auto& self, auto& key) {
        key("repository", self.repository);
        key("dataDirectory", self.dataDirectory);
        key("query", self.query);
    }
};

struct UpgradeJob {
    std::string from = {};
    std::string to = {};
    std::string member = {};
    std::string primary = {};
    std::string backup = {};
    int64_t volumeGiB = 0;
    bool follows = false;  // copy the data from the other region instead of converting it

    static void keys(auto& self, auto& key) {
        key("from", self.from);
        key("to", self.to);
        key("member", self.member);
        key("primary", self.primary);
        key("backup", self.backup);
        key("volumeGiB", self.volumeGiB);
        key("follows", self.follows);
    }
};

// Tags, which the members report. They come from a pod, so bound each value before it enters the
// status.

// WAL of a former primary that its successor never received.
struct DivergedWalTag {
    std::string path = {};
    int64_t bytes = 0;
    int64_t keptBytes = 0;
    int64_t commits = -1;  // the commits in the kept part; negative: not counted

    static void keys(auto& self, auto& key) {
        key("path", self.path);
        key("bytes", self.bytes);
        key("keptBytes", self.keptBytes);
        key("commits", self.commits);
    }
};

// The state of WAL archiving on a member. Times are seconds since the epoch.
struct ArchiveTag {
    std::optional<std::string> id = {};
    std::string error = {};
    std::string credentials = {};
    bool keepsServing = false;
    std::optional<int64_t> stalledSince = {};
    std::optional<int64_t> minutesLeft = {};
    std::optional<int64_t> discardedAt = {};
    std::optional<int64_t> refusesWritesSince = {};

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("error", self.error);
        key("credentials", self.credentials);
        key("keepsServing", self.keepsServing);
        key("stalledSince", self.stalledSince);
        key("minutesLeft", self.minutesLeft);
        key("discardedAt", self.discardedAt);
        key("refusesWritesSince", self.refusesWritesSince);
    }
};

struct ChecksumFailureTag {
    std::string database = {};  // empty for a catalog that all databases share
    int64_t at = 0;             // seconds since 1970

    static void keys(auto& self, auto& key) {
        key("database", self.database);
        key("at", self.at);
    }
};

struct ObjectsTag {
    std::string id = {};
    std::string reason = {};  // empty if all declared objects exist
    std::string subject = {};
    std::string message = {};
    std::vector<std::string> needPassword = {};  // the roles that lack a password

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("reason", self.reason);
        key("subject", self.subject);
        key("message", self.message);
        key("needPassword", self.needPassword);
    }
};

struct RestoredTag {
    std::string application = {};
    std::string backup = {};
    std::string targetTime = {};
    std::string lastTransactionAt = {};
    std::string finishedAt = {};
    int64_t seconds = 0;

    static void keys(auto& self, auto& key) {
        key("for", self.application);
        key("backup", self.backup);
        key("targetTime", self.targetTime);
        key("lastTransactionAt", self.lastTransactionAt);
        key("finishedAt", self.finishedAt);
        key("seconds", self.seconds);
    }
};

struct ImportTag {
    std::string step = {};
    std::string slot = {};
    std::string request = {};  // the last request that the agent has answered
    std::string refusal = {};  // why the agent refused that request
    std::string problem = {};
    std::string warning = {};
    bool sourceLost = false;
    std::optional<int64_t> tables = {};
    std::optional<int64_t> copiedTables = {};
    std::optional<int64_t> lagMiB = {};
    std::optional<int64_t> copies = {};
    std::string estimate = {};  // the estimated time and space for the copy

    static void keys(auto& self, auto& key) {
        key("step", self.step);
        key("slot", self.slot);
        key("request", self.request);
        key("refusal", self.refusal);
        key("problem", self.problem);
        key("warning", self.warning);
        key("sourceLost", self.sourceLost);
        key("tables", self.tables);
        key("copiedTables", self.copiedTables);
        key("lagMiB", self.lagMiB);
        key("copies", self.copies);
        key("estimate", self.estimate);
    }
};

struct Move {
    std::string name = {};
    std::optional<int64_t> to = {};
    std::string step = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("to", self.to);
        key("step", self.step);
    }
};

struct LastMove {
    std::string name = {};
    std::optional<int64_t> cluster = {};
    int64_t seconds = 0;
    int64_t pauseMilliseconds = 0;

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("cluster", self.cluster);
        key("seconds", self.seconds);
        key("pauseMilliseconds", self.pauseMilliseconds);
    }
};

struct KeptCopy {
    std::string name = {};
    std::optional<int64_t> cluster = {};
    std::string why = {};

    static void keys(auto& self, auto& key) {
        key("name", self.name);
        key("cluster", self.cluster);
        key("why", self.why);
    }
};

struct Finding {
    std::string reason = {};
    std::string message = {};

    static void keys(auto& self, auto& key) {
        key("reason", self.reason);
        key("message", self.message);
    }
};

struct ShardsTag {
    std::string id = {};    // The ID of the settings that the mover acts on.
    std::string held = {};  // The `hold` of those settings, reported once no shard is moving.
    // The cluster of each shard. -1 means still in the database `app`, and less means nowhere.
    std::vector<std::optional<int64_t>> shards = {};
    std::vector<int64_t> epochs = {};
    std::map<std::string, std::optional<int64_t>> databases = {};
    std::vector<int64_t> empty = {};  // the clusters without data
    int64_t typeChanges = 0;
    // The number of shards and databases that every pooler can route to.
    std::optional<int64_t> routed = {};
    bool split = false;
    bool splitFirst = false;
    bool oldCopies = false;
    std::string problem = {};
    std::optional<Move> move = {};
    std::optional<LastMove> last = {};
    std::vector<KeptCopy> kept = {};
    std::vector<Finding> findings = {};
    // The largest replication lag of `copiedTables` among the shards.
    std::optional<int64_t> sharedLagSeconds = {};

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("sharedLagSeconds", self.sharedLagSeconds);
        key("held", self.held);
        key("shards", self.shards);
        key("epochs", self.epochs);
        key("databases", self.databases);
        key("empty", self.empty);
        key("typeChanges", self.typeChanges);
        key("routed", self.routed);
        key("split", self.split);
        key("splitFirst", self.splitFirst);
        key("oldCopies", self.oldCopies);
        key("problem", self.problem);
        key("move", self.move);
        key("last", self.last);
        key("kept", self.kept);
        key("findings", self.findings);
    }
};

struct ShardLoadTag {
    std::map<std::string, int64_t> sizeMiB = {};
    std::map<std::string, int64_t> rate = {};  // transactions per second

    static void keys(auto& self, auto& key) {
        key("sizeMiB", self.sizeMiB);
        key("rate", self.rate);
    }
};

// The state of a cluster's region. Most fields are optional, because a new leader lacks what only
// the previous leader saw.
struct RegionTag {
    std::optional<std::string> state = {};
    std::string reason = {};
    std::optional<std::string> message = {};
    std::optional<std::string> primary = {};
    std::optional<std::string> release = {};
    std::optional<std::string> peerPurge = {};
    std::optional<int64_t> term = {};
    std::optional<int64_t> forced = {};
    std::optional<int64_t> behindBytes = {};
    std::optional<int64_t> lastCaughtUp = {};
    std::optional<bool> writable = {};
    std::optional<bool> peerWrites = {};
    bool inSync = false;
    bool noData = false;
    std::optional<std::string> peerReleases = {};
    // The major version of the other region's data, once it has replaced this region's version
    // there.
    std::optional<int64_t> peerMajor = {};
    std::optional<int64_t> takeover = {};  // The term in which this region last became the primary.
    std::optional<int64_t> flushed = {};   // repeats Regions::flushed
    std::map<std::string, int64_t> jobs = {};  // Regions::jobs of the region that handed over

    static void keys(auto& self, auto& key) {
        key("state", self.state);
        key("reason", self.reason);
        key("message", self.message);
        key("primary", self.primary);
        key("release", self.release);
        key("peerPurge", self.peerPurge);
        key("term", self.term);
        key("forced", self.forced);
        key("behindBytes", self.behindBytes);
        key("lastCaughtUp", self.lastCaughtUp);
        key("writable", self.writable);
        key("peerWrites", self.peerWrites);
        key("inSync", self.inSync);
        key("noData", self.noData);
        key("peerReleases", self.peerReleases);
        key("peerMajor", self.peerMajor);
        key("takeover", self.takeover);
        key("flushed", self.flushed);
        key("jobs", self.jobs);
    }
};

struct GuardFinding {
    std::string database = {};
    std::string reason = {};
    std::string message = {};
    bool accepted = false;  // the finding was only reported, and blocked nothing

    static void keys(auto& self, auto& key) {
        key("database", self.database);
        key("reason", self.reason);
        key("message", self.message);
        key("accepted", self.accepted);
    }
};

struct GuardTag {
    std::string id = {};    // the ID of the GuardedRun that this tag is about
    std::string step = {};  // "Starting", "Waiting", "NeedsPassword", "Ready" or "Disarmed"
    std::string waitsFor = {};
    int64_t statements = 0;
    int64_t unchecked = 0;
    int64_t seconds = 0;  // the period in which the statements were seen
    std::string unenforced = {};
    std::vector<GuardFinding> findings = {};
    bool loginUnused = false;
    // Whether the first cause in `unenforced` is a change that was made without the guarded login.
    bool bypassed = false;

    static void keys(auto& self, auto& key) {
        key("id", self.id);
        key("step", self.step);
        key("waitsFor", self.waitsFor);
        key("statements", self.statements);
        key("unchecked", self.unchecked);
        key("seconds", self.seconds);
        key("unenforced", self.unenforced);
        key("loginUnused", self.loginUnused);
        key("bypassed", self.bypassed);
        key("findings", self.findings);
    }
};

// The fault of a primary that clients cannot use.
struct FaultTag {
    std::string reason = {};  // "CommitsStalled", "ConnectionsHang" or "PrimaryIsolated"
    // Why the primary does not step down: "Asynchronous", "NoSafeStandby" or "RateLimit". It is
    // empty if the primary steps down.
    std::string heldBy = {};

    static void keys(auto& self, auto& key) {
        key("reason", self.reason);
        key("heldBy", self.heldBy);
    }
};

// The primary reports this tag for ten minutes after a member has stepped down because of a fault.
struct SteppedDownTag {
    std::string member = {};
    std::string reason = {};
    int64_t at = 0;  // seconds since 1970

    static void keys(auto& self, auto& key) {
        key("member", self.member);
        key("reason", self.reason);
        key("at", self.at);
    }
};

// The validity period of the user's certificate, in seconds since the epoch.
struct CertificateTag {
    int64_t notBefore = 0;
    int64_t notAfter = 0;

    static void keys(auto& self, auto& key) {
        key("notBefore", self.notBefore);
        key("notAfter", self.notAfter);
    }
};

struct CollationTag {
    std::vector<std::string> uses = {};  // what the indexes depend on, such as "libc" and "icu"
    std::string architecture = {};       // the CPU architecture that built the indexes

    static void keys(auto& self, auto& key) {
        key("uses", self.uses);
        key("architecture", self.architecture);
    }
};

// The file system of a member's volume, which may be larger or smaller than its PVC.
struct VolumeTag {
    int64_t sizeMiB = 0;
    int64_t freeMiB = 0;  // accurate to 10 %; lower if inodes run out first

    static void keys(auto& self, auto& key) {
        key("sizeMiB", self.sizeMiB);
        key("freeMiB", self.freeMiB);
    }
};

// The tags of one member in Patroni's response to GET /cluster.
struct Tags {
    int64_t protocol = 0;
    std::string bundle = {};  // the bundle's version
    bool diskFull = false;
    std::string unknownTimeZone = {};
    std::optional<DivergedWalTag> divergedWal = {};
    // The result of the primary's login check: "Checking", "Works", or the reason for the failure.
    std::string login = {};
    bool stalled = false;      // the standby does not receive the primary's newer WAL
    bool noData = false;       // the volume is empty, and there is no primary to clone
    std::string waiting = {};  // Patroni's last message, while there is no leader
    std::string tls = {};      // "On" or "InvalidCertificate"; empty: no TLS
    std::optional<int64_t> usedMiB = {};
    std::optional<int64_t> major = {};
    std::optional<int64_t> keptMajor = {};
    std::vector<std::string> overridden = {};  // parameters overridden by ALTER SYSTEM
    std::optional<CollationTag> collation = {};
    std::string reindex = {};
    std::optional<ArchiveTag> archive = {};
    std::optional<ObjectsTag> objects = {};
    std::optional<RestoredTag> restored = {};
    std::optional<ImportTag> import = {};
    std::optional<ShardsTag> shards = {};
    ShardLoadTag shardLoad = {};
    std::optional<RegionTag> region = {};
    std::optional<GuardTag> guard = {};  // empty if the bundle cannot guard a migration
    // The state of a copy's masking: "Starting", "On", "Off" or "Failed". It is empty if the bundle
    // does not support masking.
    std::string masking = {};
    std::string maskProblem = {};  // the error if `masking` is "Failed"
    bool replayStalled = false;
    // The standby's replay lag. It is 0 below a minute, and then rises in steps of a factor of
    // four.
    int64_t replayLagSeconds = 0;
    // The members that a standby cannot connect to, while the primary is one of them.
    std::vector<std::string> unreachable = {};
    std::optional<FaultTag> fault = {};
    std::optional<SteppedDownTag> steppedDown = {};
    std::string slowStandby = {};
    bool lostStatements = false;  // a client lost an unnamed statement in the last hour
    // The kinds of session state that the poolers have erased in the last hour.
    std::vector<std::string> sessionState = {};

    std::vector<Finding> age = {};  // the primary's findings for age.h
    std::string restoring = {};     // the progress of the member's restore
    std::string preparing = {};     // "Checkpoint", "Replay" or "ReplayTooSlow"

    // Both flags mean that a former primary still has WAL to archive. `unarchivedWal` also outlasts
    // an outage of the repository.
    bool completesArchive = false;
    bool unarchivedWal = false;
    bool walFillsVolume = false;
    std::optional<ChecksumFailureTag> checksumFailure = {};  // the latest failure
    std::string instance = {};  // changes when the namespace is restored from a snapshot
    std::optional<CertificateTag> certificate = {};
    std::optional<VolumeTag> volume = {};  // empty if the bundle is older than 0.8

    std::vector<std::string> held = {};  // subscriptions and pg_cron jobs that a restore disabled
    bool rotated = false;                // the application's password was rotated
    std::string architecture = {};       // the member's CPU architecture; empty with bundle 0.8

    static void keys(auto& self, auto& key) {
        key("protocol", self.protocol);
        key("bundle", self.bundle);
        key("diskFull", self.diskFull);
        key("unknownTimeZone", self.unknownTimeZone);
        key("divergedWal", self.divergedWal);
        key("login", self.login);
        key("stalled", self.stalled);
        key("replayStalled", self.replayStalled);
        key("replayLagSeconds", self.replayLagSeconds);
        key("unreachable", self.unreachable);
        key("fault", self.fault);
        key("steppedDown", self.steppedDown);
        key("slowStandby", self.slowStandby);
        key("lostStatements", self.lostStatements);
        key("sessionState", self.sessionState);
        key("age", self.age);
        key("restoring", self.restoring);
        key("preparing", self.preparing);
        key("noData", self.noData);
        key("waiting", self.waiting);
        key("tls", self.tls);
        key("usedMiB", self.usedMiB);
        key("major", self.major);
        key("keptMajor", self.keptMajor);
        key("overridden", self.overridden);
        key("collation", self.collation);
        key("reindex", self.reindex);
        key("archive", self.archive);
        key("objects", self.objects);
        key("restored", self.restored);
        key("import", self.import);
        key("shards", self.shards);
        key("shardLoad", self.shardLoad);
        key("region", self.region);
        key("guard", self.guard);
        key("masking", self.masking);
        key("maskProblem", self.maskProblem);
        key("completesArchive", self.completesArchive);
        key("unarchivedWal", self.unarchivedWal);
        key("walFillsVolume", self.walFillsVolume);
        key("checksumFailure", self.checksumFailure);
        key("instance", self.instance);
        key("certificate", self.certificate);
        key("volume", self.volume);
        key("held", self.held);
        key("rotated", self.rotated);
        key("architecture", self.architecture);
    }
};

}  // namespace plan::contract
