// What the chaos controller and the injector of Freeze agree on. The chart's admission policy has
// the same command. An injector that exits by itself, with any code, leaves nothing stopped.
#pragma once

namespace chaos::freeze {

inline constexpr const char* kProgram = "scalableapp-ledger";
inline constexpr const char* kVerb = "freeze";
// The value of --part that ends other injectors and resumes every stopped process.
inline constexpr const char* kThaw = "Thaw";

// How the lines of its log begin.
inline constexpr const char* kFrozen = "frozen: ";
inline constexpr const char* kMissed = "missed: ";
inline constexpr const char* kOtherUser = "the target's user and group are ";

// Part of a line with kMissed: the node cannot have this fault, whatever the application does.
inline constexpr const char* kNoPtrace = "this node does not allow ptrace";

}  // namespace chaos::freeze
