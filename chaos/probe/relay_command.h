// The probe's two subcommands for a Dependency fault: `relay` is the sidecar of the copy of a web pod,
// and `disturb` keeps that relay's disturbance in force for as long as it runs.
#pragma once

#include <optional>

namespace chaos::probe {

// Runs the subcommand and returns its exit code, or nullopt if the arguments name neither.
std::optional<int> runRelayCommand(int argc, char** argv);

}  // namespace chaos::probe
