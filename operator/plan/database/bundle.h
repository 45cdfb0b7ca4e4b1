// What other tiers need of the database tier: its names, its tags, and pods that
// run a program of the bundle (operator/patroni).
//
//   auto pod = plan::bundlePod(app, {.labels = labels, .image = plan::bundleImage(db, observed),
//                                    .module = "pooler.main", .settings = settings});
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/database/cluster.h"
#include "plan/database/contract.h"
#include "plan/database/feature.h"
#include "plan/database/names.h"
#include "plan/database/sets.h"
#include "plan/types.h"

namespace plan {

inline constexpr const char* kBundlePython = "/patroni/bin/python3";

// Into the first container of the template.
void mountSecrets(const std::vector<SecretMount>& mounts, base::Json& pod);

// A cloud's webhook reads the ServiceAccount only when a pod is created. This changes the template
// with `database.serviceAccount.annotations`.
void followServiceAccount(const api::ScalableApp& app, base::Json& pod);

// Moves the mount "restore-ca", if there is one, into the init container. That signs a certificate,
// which the pod's program deletes before any SQL of a user runs.
void signInInitContainer(base::Json& pod);

// The application's CA, and the user's certificate if there is one.
std::vector<SecretMount> certificateMounts(const api::ScalableApp& app);

// Optional: the region that created the database has these passwords as its own.
inline SecretMount regionsMount(const api::ScalableApp& app) {
    return {.name = "regions", .secret = regionsSecretName(app), .optional = true};
}

// The names by which clients may address this Service.
std::vector<std::string> tlsNamesOf(const api::ScalableApp& app, const std::string& service);
// For a Service that only our programs use. They need no domain, and a new name would restart its pod.
std::vector<std::string> internalTlsNamesOf(const api::ScalableApp& app,
                                            const std::string& service);

// The image that the members have, because both ends of pgBackRest must have the same version.
std::string bundleImage(const Cluster& db, const Observed& observed);
// The release that bundleImage() belongs to.
std::string bundleRelease(const Cluster& db, const Observed& observed);

// The `settings` of the bundlePod() that is this workload's template; empty if it has none.
base::Json bundleSettingsOf(const base::Json& workload);

// Whether a member of any cluster has the tag `lostStatements`.
bool anyMemberLostStatements(const api::ScalableApp& app, const Observed& observed);
// The entries of the tag `sessionState` of all members, sorted and each once.
std::vector<std::string> erasedSessionState(const api::ScalableApp& app, const Observed& observed);

// The image of PostgreSQL that can read the data. Until an upgrade is over, it is not the spec's.
std::string memberImage(const Cluster& db, const Observed& observed);

// The size of the members' PVCs, which may have grown by themselves.
int64_t memberVolumeGiB(const Cluster& db, const Observed& observed);

// The volume `data` of a Job that works on a copy of the database.
base::Json temporaryDataVolume(const Cluster& db, const Observed& observed);

struct BundlePod {
    base::Json labels;
    std::string image;         // of the bundle
    std::string container;     // its name
    std::string module;        // of Python
    base::Json settings = {};  // its argument, as a file; null: `arguments` instead
    std::vector<std::string> arguments = {};
    std::string postgresImage = {};  // that it runs in; empty: it runs in the bundle's own
    base::Json resources;
    std::vector<SecretMount> secrets = {};
    base::Json containerFields = base::Json::object();
    base::Json podFields = base::Json::object();  // of its spec; `volumes` are added
    std::vector<base::Json> sidecars = {};
    api::Overrides overrides = {};
    SetView set = {};  // whose member it is, if any
};

// Error: the patch of `overrides` cannot be applied.
base::Result<base::Json> bundlePod(const api::ScalableApp& app, const BundlePod& pod);

// A Secret with the application's login at these hosts, in the layout of the Service Binding
// specification. Reads use `readDatabase`.
struct DatabaseLogin {
    std::string secret;
    std::string tier;
    std::string host;
    std::string readHost;
    std::string user = "app";
    std::string purpose = "database";  // of its password
    std::string database = "app";
    std::string readDatabase = "app";
};
SecretIntent loginSecret(const api::ScalableApp& app, const DatabaseLogin& login);

// Gives the primary the password of a role that it has asked for. Empty: there is no primary.
std::optional<PodRequest> passwordCommand(const Cluster& db, const Observed& observed,
                                          const std::string& role, const std::string& purpose);

// Empty: no primary answers.
std::optional<contract::Tags> primaryTags(const Cluster& db, const Observed& observed);

// The cluster's primary refused the last login check for lack of a connection slot.
bool databaseSlotsAreFull(const api::ScalableApp& app, const Observed& observed,
                          int64_t cluster = 0);
bool slotsOfAnyClusterAreFull(const api::ScalableApp& app, const Observed& observed);

int64_t maxConnections(const api::Database& database);

// The remedy for a database that has too few connection slots and no pooler.
inline constexpr const char* kMoreConnectionsRemedy =
    "add `database.pooler` with `mode: Transaction`, or raise `max_connections` in "
    "`database.parameters`";

}  // namespace plan
