// Ctrl-C, SIGTERM and SIGHUP as a flag, for verbs that have to clean up before they exit.
//
//   cli::catchInterrupts();
//   while (cli::sleepUnlessInterrupted(1s)) { ... }
//   return cli::exitCodeOfInterrupt();    // 130 after Ctrl-C
//
// Thread safety: any thread.
#pragma once

#include <chrono>

namespace cli {

void catchInterrupts();
bool interrupted();
// 128 plus the signal's number, as a shell reports it.
int exitCodeOfInterrupt();

// False: the process was interrupted, before or during the sleep.
bool sleepUnlessInterrupted(std::chrono::milliseconds time);

}  // namespace cli
