// The import of a database that runs elsewhere. The primary's agent copies the source and
// replicates its changes (operator/patroni/mover). The cutover is an Operation.
#pragma once

#include <optional>
#include <string>

#include "plan/database/cluster.h"
#include "plan/database/patroni.h"
#include "plan/stateful/member_set.h"
#include "plan/stateful/operation.h"

namespace plan {

inline constexpr const char* kImportCondition = "DatabaseImported";

// The StatefulSet annotation with which the plugin requests an operation. Its value is the kind,
// `Cutover` or `CancelImport`, a space and the current time.
inline constexpr const char* kImportRequest = "scalableapp.dev/import-request";

// Whether the operation is a cutover or a cancellation.
bool isOfImport(const Operation& operation);

bool usesImportSource(const api::ScalableApp& app);

// Recovers the import's step after a lost status. Pods that are bound to this database show that
// the cutover is done.
void recoverImport(const api::ScalableApp& app, const Observed& observed, api::AppStatus& out);

// Returns the import's settings for the primary's agent, or nothing if there is no import.
std::optional<contract::Import> importSettings(const Cluster& db, const Observed& observed);

// Returns the progress of a cutover or a cancellation, or nothing unless one begins, runs or ends
// now.
std::optional<Progress> importOperation(const Cluster& db, const SetView& view,
                                        const DatabaseCluster& cluster, const Observed& observed);

// Removes a request whose operation is over, so that it cannot act again.
void removeAnsweredRequest(const Cluster& db, const SetView& view, TierIntents& out);

void reportImport(const Cluster& db, const DatabaseCluster& cluster, TierState& out);

// Stores the import's id on the members' Service, where a restore of the namespace keeps it.
void recordImportId(const Cluster& db, const Observed& observed, TierIntents& out);

}  // namespace plan
