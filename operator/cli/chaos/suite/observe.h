// What a suite reads from the cluster before it derives or starts an experiment.
//
//   auto app = suite::awaitReady(cluster, "shop", 300, std::cerr);
//   auto subject = suite::readSubject(cluster, *app);
//
// Thread safety: none. Blocking: sends requests.
#pragma once

#include <iosfwd>
#include <string>

#include "base/json.h"
#include "base/result.h"
#include "cli/chaos/chaos_run.h"
#include "cli/chaos/suite/subject.h"

namespace cli::suite {

// Returns the ScalableApp once it is Ready, has no rollout, and has all members of its sets.
// `cluster.pause` counts as one second.
base::Result<base::Json> awaitReady(const ChaosCluster& cluster, const std::string& name,
                                    int timeoutSeconds, std::ostream& progress);

// Adds the application's pods and their zones, as far as the user may list pods and nodes.
base::Result<Subject> readSubject(const ChaosCluster& cluster, const base::Json& app);

}  // namespace cli::suite
