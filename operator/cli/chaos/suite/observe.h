// Reads the cluster state that a suite needs before it derives or starts an experiment.
#pragma once

#include <iosfwd>
#include <string>

#include "base/json.h"
#include "base/result.h"
#include "cli/chaos/chaos_run.h"
#include "cli/chaos/suite/subject.h"

namespace cli::suite {

// Waits until the ScalableApp is Ready, has no rollout, and has all pods of its data servers ready.
// Returns the ScalableApp. For the timeout, each call of `cluster.pause` counts as one second.
base::Result<base::Json> awaitReady(const ChaosCluster& cluster, const std::string& name,
                                    int timeoutSeconds, std::ostream& progress);

// Describes the application under test. Pods and zones are included if the user may list them.
base::Result<Subject> readSubject(const ChaosCluster& cluster, const base::Json& app);

}  // namespace cli::suite
