// Decides after each poll whether a rollout has succeeded, has failed or goes on. These functions
// are pure. rollout.cpp makes the requests and prints the output.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/status/app.h"
#include "base/result.h"
#include "kube/client.h"

namespace cli {

class ConfigChanges;

inline constexpr int kDefaultRolloutSeconds = 3600;

struct ParsedApp {
    base::Json json = {};
    api::AppStatus status = api::statusIn<api::AppStatus>(json);
};

// Whether the cause is in a data tier that still serves, and that this change does not affect or
// wait for.
bool isInUnaffectedServer(const ParsedApp& before, const ParsedApp& now,
                          const api::CauseStatus& cause);

struct RolloutGoal {
    // The image that the spec has or is about to get. If empty, the command only restarts
    // `deployments`, and a held release or an earlier failure of other pods is only a warning.
    std::string image = {};
    // Further Deployments to wait for. A restart does not change the application's generation.
    std::vector<std::string> deployments = {};
    int timeoutSeconds = kDefaultRolloutSeconds;
    ParsedApp before;  // the resource before the command changed anything
    // The resource as the command wrote it. The command fails if another release takes its place.
    std::optional<base::Json> written = {};
    // Config changes to roll out once the operator has applied the release. It must outlive the
    // call.
    ConfigChanges* config = nullptr;
    std::vector<std::string> deletedJobs = {};  // the UIDs of failed migration Jobs that run again
    std::string changed = "the spec is changed";  // what is already done, for the error after a 403
    std::string adviceAfterFailure = {};
};

// The report of the rollout if it fails now.
struct RolloutFailure {
    std::string prefix = {};
    std::string message = {};  // the cause with its fix
    api::CauseStatus cause = {};
    bool isEarlier = false;  // the failure predates the command, with no attempt since
    bool wasShown = false;   // `message` was already printed as the last progress line
};

// The memory between two polls.
struct RolloutState {
    bool awaitsConfig = false;  // pods with outdated config have yet to be restarted
    // The config is checked once more, because only the rollout's end shows which old pods stay.
    bool checksConfigAgain = false;
    bool hadImage = false;
    bool wasHeld = false;
    int failedPolls = 0;
    std::map<std::string, int64_t> restarts = {};  // each pod's count when it became the cause
    std::optional<std::chrono::seconds> shardCheckEnds = {};
    std::string shown = {};  // the last progress line
    RolloutFailure failure = {};
};

// What the status alone says about the rollout. The stage determines what else a poll reads.
struct RolloutProgress {
    enum class Stage {
        Overtaken,       // the application is being deleted, or has a later release
        AwaitsImage,     // the spec has another image
        AwaitsOperator,  // the status is that of an earlier generation
        AwaitsCause,     // `cause` delays the release
        Deployments,     // the restarted Deployments decide
        AllDeployments,  // an unrelated server has failed, so all programs' Deployments decide
    };
    Stage stage = Stage::Deployments;
    std::string message = {};
    api::CauseStatus cause = {};
    bool hasFailed = false;
    bool isHeld = false;
    bool isNewAttempt = false;  // the status shows no failure from before the command

    bool isApplied() const { return stage >= Stage::AwaitsCause; }
};
RolloutProgress progressOf(const RolloutGoal& goal, const ParsedApp& app, bool hadImage);

// The results of one poll.
struct RolloutPoll {
    kube::ApiResult<ParsedApp> app;
    bool awaitsOperator = false;  // the operator has yet to restart pods for changed config
    std::optional<base::Status> restart = {};  // set if this poll restarted pods for their config
    bool watchesDeployments = false;
    std::optional<base::Json> unfinished = {};  // the first Deployment that is still rolling out
    std::vector<base::Json> pods = {};          // the pods of `unfinished`, or the pod of the cause
    std::optional<kube::ApiError> forbidden = {};  // a 403 for a Deployment or the pod of the cause
};

struct RolloutTime {
    base::WallTime began = {};
    std::chrono::seconds waited = {};
};

struct RolloutStep {
    enum class End {
        None,
        Serves,
        Failed,      // `next.failure` says why
        Aborted,     // the rollout cannot be followed any further, and `error` says why
        Unreadable,  // reading the application has failed permanently
    };
    RolloutState next;
    std::vector<std::string> lines = {};
    End end = End::None;
    std::string error = {};
};
RolloutStep stepRollout(const RolloutGoal& goal, RolloutState state, const RolloutPoll& poll,
                        RolloutTime time);

}  // namespace cli
