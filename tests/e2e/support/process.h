// Runs child processes for tests, with a timeout or in the background.
#pragma once

#include <chrono>
#include <string>
#include <vector>

namespace e2e {

struct RunResult {
    int exitCode = -1;  // 128+n after signal n, and 124 after a timeout.
    std::string out;
    std::string err;
    bool ok() const { return exitCode == 0; }
};

// Runs a command without a shell and waits for it. `input` goes to its stdin.
RunResult run(const std::vector<std::string>& argv, const std::string& input = "",
              std::chrono::seconds timeout = std::chrono::seconds(60));

// A process that runs in the background until the destructor kills it.
class Background {
  public:
    Background(const std::vector<std::string>& argv, const std::string& logFile);
    ~Background();
    Background(const Background&) = delete;
    Background& operator=(const Background&) = delete;
    bool running();
    int pid() const { return pid_; }

  private:
    int pid_ = -1;
};

}  // namespace e2e
