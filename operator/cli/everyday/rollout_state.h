// What the status of a ScalableApp says of a rollout. `before` is the resource before the command.
//
// Thread safety: pure functions.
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

// A pure function of the resource with its status.
RolloutState rolloutStateOf(const base::Json& app, const std::string& image);

bool isCrash(const plan::Told& cause);

// Of the web pods, the workers or the migration.
bool isInRelease(const plan::Told& cause);

// The operator waits for its deadline, because the image may still be pushed.
bool imageIsRefused(const plan::Told& cause);

const base::Json& lastReleaseOf(const base::Json& app);

plan::Told causeOfAttempt(const base::Json& app);

// The server still serves, and no change waits for it: neither this one, nor one that is repeated.
bool isOfServerLeftAlone(const base::Json& before, const base::Json& now, const plan::Told& cause);

bool releaseServes(const base::Json& app);

bool releaseIsHeld(const base::Json& app);

// A cause without a pod has the time when it began in its text.
bool isSameCause(const plan::Told& one, const plan::Told& other);

// A restart leaves the generation, so a deadline that has passed stays in the status until Ready.
bool deadlinePassedBefore(const base::Json& before, const base::Json& now);

int64_t deadlineSecondsOf(const base::Json& app);

std::string prefixForDeadline(const base::Json& app);

// The names of the settings, and no values.
std::string settingsChangedSince(const base::Json& written, const base::Json& now);

}  // namespace cli
