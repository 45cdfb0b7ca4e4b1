// Runs the programs of operator/patroni/copies through the user's kubectl.
//
//   auto loaded = cli::copying::streamData(from, to, databases, deadline);
//
// Thread safety: the main thread. Blocking: until the programs answer, or an interrupt.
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

// Pipes `copies.dump` into `copies.load`, so the data is never on the caller's disk. Returns what the
// two have answered, in one object.
base::Result<base::Json> streamData(const Container& from, const Container& to,
                                    const Words& databases, base::SteadyTime deadline);

// `tables` and `warnings`, as the primary has counted them after the mask.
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
    // False: the deadline or an interrupt came first.
    bool awaitEnd(base::SteadyTime deadline);
    // Error: its own, or else the last line of kubectl.
    base::Result<base::Json> answer() const;

  private:
    std::unique_ptr<Child> child_;
    std::string said_;
};

// `copies.locks`. It also ends and cleans up when the plugin is killed, because its input ends.
class LockWatch {
  public:
    LockWatch(const Container& primary, const Words& databases);

    base::Status awaitStart();
    // `locks` and `gaps`.
    base::Result<base::Json> finish();

  private:
    Pipe input_;
    Program program_;
};

}  // namespace cli::copying
