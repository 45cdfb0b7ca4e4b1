// Turns Ctrl-C, SIGTERM and SIGHUP into a flag, for commands that must clean up before they exit.
// Any thread may call these functions.
#pragma once

#include <chrono>

namespace cli {

void catchInterrupts();
bool interrupted();
// Returns 128 plus the signal's number, as a shell reports it.
int exitCodeOfInterrupt();

// Sleeps for `time`. Returns false if the process was interrupted before or during the sleep.
bool sleepUnlessInterrupted(std::chrono::milliseconds time);

}  // namespace cli
