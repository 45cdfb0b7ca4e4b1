// The probe's subcommands for a Dependency fault. `relay` is a sidecar in a copy of a web pod, and
// forwards that pod's connections to a dependency, such as the database. As long as `disturb` runs,
// the relay applies the fault to those connections.
#pragma once

#include <optional>

namespace chaos::probe {

// Runs `relay` or `disturb` and returns its exit code. Returns nullopt for any other subcommand.
std::optional<int> runRelayCommand(int argc, char** argv);

}  // namespace chaos::probe
