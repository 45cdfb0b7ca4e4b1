// Interprets a ScalableApp's status during a rollout. `before` is the resource before the command.
#pragma once

#include <cstdint>
#include <string>

#include "base/json.h"
#include "plan/root_cause.h"

namespace cli {

struct RolloutState {
    enum class Step { AwaitsImage, AwaitsOperator, Running, Serves, Failed };
    Step step = Step::Running;
    std::string message;
};

// Returns how far the rollout of `image` has progressed, according to the application's status.
RolloutState rolloutStateOf(const base::Json& app, const std::string& image);

bool isCrash(const plan::Told& cause);

// Whether the cause is in the web pods, the workers or the migration.
bool isInRelease(const plan::Told& cause);

// Whether the cause is marked permanent, as for an image that the registry refuses. The operator
// still waits for its deadline, because the image may yet be pushed.
bool imageIsRefused(const plan::Told& cause);

const base::Json& lastReleaseOf(const base::Json& app);

plan::Told causeOfAttempt(const base::Json& app);

// Whether the cause is in a data tier that still serves, and that this change does not affect or
// wait for.
bool isOfServerLeftAlone(const base::Json& before, const base::Json& now, const plan::Told& cause);

bool releaseServes(const base::Json& app);

bool releaseIsHeld(const base::Json& app);

// Whether two causes are the same failure. A cause without a pod has its start time in its text.
bool isSameCause(const plan::Told& one, const plan::Told& other);

// Whether the rollout deadline had passed before the command. A restart keeps the generation, so a
// passed deadline stays in the status until the application is Ready.
bool deadlinePassedBefore(const base::Json& before, const base::Json& now);

int64_t deadlineSecondsOf(const base::Json& app);

std::string prefixForDeadline(const base::Json& app);

// Lists the names of the release settings that differ between the resources, without their values.
std::string settingsChangedSince(const base::Json& written, const base::Json& now);

}  // namespace cli
