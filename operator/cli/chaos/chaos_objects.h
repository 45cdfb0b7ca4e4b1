// Implements `kubectl scalableapp chaos report|accept|abort`. The functions that return an int
// report errors on stderr and return the exit code.
#pragma once

#include <string>

#include "cli/chaos/chaos_run.h"

namespace cli {

// Renders a report. `format` is text, json, yaml or junit, or html for a single run.
std::string reportAs(const base::Json& document, const std::string& format);
int reportRun(const ChaosCluster& cluster, const std::string& name, const std::string& format);
int reportSeries(const ChaosCluster& cluster, const std::string& experiment,
                 const std::string& format);

// Makes the runs of the experiment's current generation the baseline with which later runs are
// compared. `output` is text, json or yaml.
int acceptStatistics(const ChaosCluster& cluster, const std::string& experiment,
                     const std::string& output);
// Makes the schedule's runs up to now the baseline for its later runs.
int acceptSchedule(const ChaosCluster& cluster, const std::string& schedule,
                   const std::string& output);
int abortOne(const ChaosCluster& cluster, const std::string& name, const std::string& why,
             const std::string& output);
// Stops chaos in all namespaces: prevents new runs, aborts the active ones, and undoes their faults
// directly in case no chaos controller is running. Only the controller can restore a node's power
// or network, so this waits for the controller for up to 20 polls, one second apart.
int abortAll(const ChaosCluster& cluster, const std::string& why, const std::string& output);

}  // namespace cli
