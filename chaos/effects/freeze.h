// The effect of Freeze on one pod: an ephemeral container stops processes (chaos/freeze), and
// resumes them at its deadline. An earlier end, or an injector that was killed, takes a second
// container that thaws them. If that fails too, the pod is deleted. Thread safety: pure.
#pragma once

#include <optional>
#include <string>

#include "chaos/effects/effect.h"

namespace chaos::effects {

inline constexpr const char* kEphemeralContainers = "ephemeralcontainers";

std::optional<run::Action> applyFreeze(const run::Effect& effect, const Scene& scene);
std::optional<run::Action> undoFreeze(const run::Effect& effect, const Scene& scene);
std::string whyNotFrozen(const run::Effect& effect, const Scene& scene);
// Whether the injector died while its target lives on, so that the state of the fault is unknown.
bool injectorDied(const run::Effect& effect, const Scene& scene);

// The latest injector that freezes; null: there is none.
const topology::Injector* lastFreezer(const topology::Pod& pod);
// AddInjector, AwaitEffect or KillPod; empty: nothing in the pod is frozen, or will be.
// `mayAdd`: false if the API server has refused the thawing container.
std::optional<run::Action> nextThawStep(const topology::Pod& pod, base::WallTime now, bool mayAdd);

// A JSON patch for the subresource.
base::Json injectorPatch(const run::AddInjector& add, const std::string& image);

}  // namespace chaos::effects
