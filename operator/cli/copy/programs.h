// Runs the programs of operator/patroni/copies through the user's kubectl. Calls block the main thread
// until the programs answer or the user interrupts.
#pragma once

#include <array>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/json.h"
#include "cli/common/kubectl.h"

namespace cli::copying {

struct Container {
    const Kubectl& kubectl;
    std::string pod;
    std::string name;
};

// Pipes `copies.dump` into `copies.load`, so the data is never on the caller's disk. Returns the
// results of both programs in one object.
base::Result<base::Json> streamData(const Container& from, const Container& to,
                                    const Words& databases, base::SteadyTime deadline);

// Returns `tables` and `warnings`, as the primary has counted them after the mask.
base::Result<base::Json> maskedRows(const Container& primary);

class Pipe {
  public:
    Pipe();
    ~Pipe() { close(); }
    Pipe(const Pipe&) = delete;
    Pipe& operator=(const Pipe&) = delete;

    int readEnd() const { return ends_[0]; }
    int writeEnd() const { return ends_[1]; }
    void close();

  private:
    std::array<int, 2> ends_{-1, -1};
};

class Program {
  public:
    Program(const Container& where, const std::string& module, const Words& arguments,
            Redirection redirection);

    bool hasEnded();
    bool hasSaid(const std::string& text);
    // Returns false if the deadline or an interrupt comes before the program's end.
    bool awaitEnd(base::SteadyTime deadline);
    // Returns the program's result or error. Without either, the error is kubectl's last line.
    base::Result<base::Json> answer() const;

  private:
    std::unique_ptr<Child> child_;
    std::string said_;
};

// Runs `copies.locks`, which also ends and cleans up if the plugin is killed, because its input ends.
class LockWatch {
  public:
    LockWatch(const Container& primary, const Words& databases);

    base::Status awaitStart();
    // Ends the watch, and returns `locks` and `gaps`.
    base::Result<base::Json> finish();

  private:
    Pipe input_;
    Program program_;
};

}  // namespace cli::copying
