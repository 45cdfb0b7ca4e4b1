// Reads the cluster state that a suite needs before it derives or starts an experiment.
#pragma once

#include <iosfwd>
#include <string>

#include "base/json.h"
#include "base/result.h"
#include "cli/chaos/chaos_run.h"
#include "cli/chaos/suite/subject.h"

namespace cli::suite {

// Returns the ScalableApp once it is Ready, has no rollout, and has all members of its sets. For
// the timeout, each call of `cluster.pause` counts as one second.
base::Result<base::Json> awaitReady(const ChaosCluster& cluster, const std::string& name,
                                    int timeoutSeconds, std::ostream& progress);

// Builds the Subject with the application's pods and zones, if the user may list pods and nodes.
base::Result<Subject> readSubject(const ChaosCluster& cluster, const base::Json& app);

}  // namespace cli::suite
