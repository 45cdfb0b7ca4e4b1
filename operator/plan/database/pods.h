// The database's pods: an unmodified PostgreSQL image, into which an init container brings Patroni.
//
//   auto pod = plan::databasePod(db, db.spec.image, observed, statefulSet, ran);
//
// Thread safety: pure functions.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/database/cluster.h"
#include "plan/stateful/member_set.h"
#include "plan/types.h"

namespace plan {

// `image`: of PostgreSQL; during a major upgrade it differs from the spec's.
// `present`: the StatefulSet in the cluster, or null. Error: `database.overrides` cannot be applied.
base::Result<base::Json> databasePod(const Cluster& db, const std::string& image,
                                     const Observed& observed, const base::Json* present, bool ran);

// Notes on `statefulSet` the zones that the database was created in, for later calls of databasePod.
void recordZones(const api::ScalableApp& app, const base::Json* present, base::Json& statefulSet);

// False without a StatefulSet. Until then Patroni's image or the first settings may be what needs correcting.
bool hasRun(const Cluster& db, const SetView& view);

// The image of PostgreSQL in a member or in its template.
std::string serverImage(const base::Json& pod);

// The user "postgres" of the official images. It owns the data, so this must never change for an
// image. Any other image runs as this user too.
int64_t postgresUser(const std::string& image);

// What shapes the template apart from the operator's code (stateful/kept_template.h).
base::Json memberInputs(const Cluster& db, const std::string& image, const base::Json* present);

// The init container that copies the bundle into the volume `patroni`.
base::Json installContainer(const std::string& image, const base::Json& resources);

// The variable with the password of the agents' HTTP interfaces.
base::Json agentPassword(const api::ScalableApp& app);

// Of a member's container, with the defaults filled in.
base::Json memberResources(const api::Resources& given);

// Whether its members would restore a backup instead of running initdb.
bool isRestoredBy(const base::Json& statefulSet);

}  // namespace plan
