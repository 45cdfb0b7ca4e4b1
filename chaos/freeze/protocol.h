// The constants that the chaos controller and the Freeze injector share. The chart's admission
// policy repeats the command. An injector that exits by itself, with any code, leaves nothing
// stopped.
#pragma once

namespace chaos::freeze {

inline constexpr const char* kProgram = "scalableapp-ledger";
inline constexpr const char* kVerb = "freeze";
// The value of --part that ends other injectors and resumes every stopped process.
inline constexpr const char* kThaw = "Thaw";

// The prefixes of the injector's log lines.
inline constexpr const char* kFrozen = "frozen: ";
inline constexpr const char* kMissed = "missed: ";
inline constexpr const char* kOtherUser = "the target's user and group are ";

// The text in a kMissed line that says that the node cannot support this fault at all.
inline constexpr const char* kNoPtrace = "this node does not allow ptrace";

}  // namespace chaos::freeze
