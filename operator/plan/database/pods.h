// The database's pods: an unmodified PostgreSQL image, into which an init container copies Patroni.
#pragma once

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"
#include "plan/database/cluster.h"
#include "plan/stateful/member_set.h"
#include "plan/types.h"

namespace plan {

// Returns the members' pod template, or an error if `database.overrides` cannot be applied. `image`
// is the PostgreSQL image, which differs from the spec's during a major upgrade. `present` is the
// existing StatefulSet, or null.
base::Result<base::Json> databasePod(const Cluster& db, const std::string& image,
                                     const Observed& observed, const base::Json* present, bool ran);

// Records on `statefulSet` the zones that the database was created in, for later calls of
// databasePod().
void recordZones(const api::ScalableApp& app, const base::Json* present, base::Json& statefulSet);

// Whether the cluster has a StatefulSet and a member has ever run. Until then the pod template is
// not kept, because Patroni's image or the first settings may need correcting.
bool hasRun(const Cluster& db, const SetView& view);

// Returns the PostgreSQL image of a member's pod or pod template.
std::string serverImage(const base::Json& pod);

// Returns the ID of the user "postgres" in the official images, which other images also run as.
// That user owns the data, so the result for an image must never change.
int64_t postgresUser(const std::string& image);

// Returns the values from the spec that shape the members' template (stateful/kept_template.h).
base::Json memberInputs(const Cluster& db, const std::string& image, const base::Json* present);

// Returns the init container that copies the bundle into the volume `patroni`.
base::Json installContainer(const std::string& image, const base::Json& resources);

// Returns the environment variable with the password of the agents' HTTP interfaces.
base::Json agentPassword(const api::ScalableApp& app);

// Returns the resources of a member's container, with the defaults filled in.
base::Json memberResources(const api::Resources& given);

// Whether the StatefulSet's members would restore a backup instead of running initdb.
bool isRestoredBy(const base::Json& statefulSet);

}  // namespace plan
