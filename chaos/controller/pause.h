// Pauses ChaosExperiments and ChaosSchedules, for `chaos abort --all`. An object with the
// annotation scalableapp.dev/pause: "true" starts no runs. The annotation is not part of the spec,
// so it survives tools that keep applying the spec.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "chaos/model/paused.h"
#include "kube/client.h"

namespace chaos {

struct Paused {
    std::vector<std::string> done;      // the paused objects, each with the command to resume
    std::vector<std::string> problems;  // the objects that may still start a run, and why
};

// Returns a warning that Flux will remove `annotation`, or "" if Flux does not deploy the object.
// Flux removes the annotations that kubectl or the plugin adds.
std::string fluxNoteOn(const base::Json& object, const std::string& annotation,
                       const std::string& value);

// Pauses every schedule, and every experiment that still has runs to start. The call blocks.
Paused pauseAll(kube::Client& client, const std::stop_token& stop);

}  // namespace chaos
