// How pods fail to start or to serve: Kubernetes' words for it, ours, and what to do.
//
//   if (const auto* found = plan::failureOf(plan::Source::Event, "FailedMount", message)) {
//       cause.fix = found->fix;   // "make that ConfigMap, or correct ..."
//   }
//
// One table has them all, for the planner and the plugin; what only one tier can suffer from is told
// by that tier (Tier::remedies). Thread safety: constants and pure functions.
#pragma once

#include <string>
#include <vector>

namespace plan {

// Where Kubernetes says it, the deepest first: of several pods' causes the first is told.
enum class Source {
    Creation,   // the message with which a pod was refused
    Config,     // a container that waits to be created
    Image,      // a container that waits for its image
    Event,      // a warning of a pod that waits without a reason in its status
    Start,      // a program that could not be started
    End,        // one that ended: its reason and exit code
    Node,       // a pod that a node gave up
    Placement,  // the scheduler
    Probe,      // the answers to probes, as events tell them
    Log,        // what a program wrote before it ended: the plugin reads it
    Nowhere,    // nothing is wrong yet: a pod starts
    Spec,       // no pod's: the operator says it of what it is to make
};

// In `fix` stand $TIER (its clause in the spec), $RESOURCES and $MEMORY (the fields for them), $ENV
// (the fields that name Secrets), $USER (for the user ID), $QUOTA (for what a quota demands). In `command` stand $NS, $APP, $POD (a pod that fails so), $LOGS
// (the same with its container) and $NODE.
struct Failure {
    Source source;
    const char* kubernetes;  // its reason; empty: any
    const char* words;       // in its message, in upper or lower case; empty: any
    const char* reason;      // of the condition; of Log and Probe: that of the cause it explains
    const char* detail;      // in place of Kubernetes' message; empty: that message
    const char* fix;         // empty: that depends, and the command shows on what
    const char* command;     // that shows more; empty: there is nothing more
    bool needsHelp = false;  // no retry of the platform can heal it
    // An image was refused. It may still be pushed or permitted, so only the deadline stalls it.
    bool permanent = false;
};

// For a member of a StatefulSet, root_cause.cpp adds what to do if the node is gone.
inline constexpr const char* kRunAtVolume =
    "let the pod run where its volume is: uncordon or bring back a node there, or add room";

const std::vector<Failure>& failures();

// The first that fits; null: none does.
const Failure* failureOf(Source source, const std::string& reason, const std::string& message);

// That of a cause as a condition tells it; where it tells no more than the reason, the last of it.
const Failure* failureIn(const std::string& reason, const std::string& told);

// A fix in the words of the tier.
std::string fixFor(const std::string& fix, const std::string& tier);

// Whatever the case of letters.
bool contains(const std::string& text, const std::string& part);

}  // namespace plan
