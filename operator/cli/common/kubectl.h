// The user's own kubectl, which carries the streams of exec, attach and port-forward.
//
//   auto kubectl = cli::Kubectl::find(globals, session);
//   int code = kubectl->exec("shop-pg-0", "postgres", {"psql"});
//
// Thread safety: any thread. A child is killed when the thread that started it ends.
#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/common/command.h"

namespace cli {

using Words = std::vector<std::string>;

// Where a child's standard input, output and error lead.
enum class Streams {
    Inherited,
    InputOnly,   // its output is discarded
    OutputOnly,  // it reads nothing
    Captured,    // output and errors go to Child::output(), and Ctrl-C does not reach it
};

// File descriptors that take the place of a child's standard input and output; -1: as `Streams` says.
struct Redirection {
    int input = -1;
    int output = -1;
};

// A running program. The destructor ends it.
class Child {
  public:
    Child(const std::string& program, const Words& arguments, Streams streams,
          Redirection redirection = {});
    ~Child();
    Child(const Child&) = delete;
    Child& operator=(const Child&) = delete;

    // Empty while it runs.
    std::optional<int> exitCode();
    // Its exit code, or that of the interrupt that ended the wait.
    int wait();
    // What it has written since the last call. Does not block.
    std::string output() const;

  private:
    pid_t pid_ = -1;
    int pipe_ = -1;
    std::optional<int> exitCode_;
};

class Kubectl {
  public:
    // Error: it is not in the PATH.
    static base::Result<Kubectl> find(const Globals& globals, const Session& session);

    // `arguments` begin with kubectl's verb. The connection flags are added.
    std::unique_ptr<Child> start(Words arguments, Streams streams,
                                 Redirection redirection = {}) const;
    // With standard input, and a terminal if there is one. Returns the command's exit code.
    int exec(const std::string& pod, const std::string& container, const Words& command) const;
    // Without input. Returns the command's output, mixed with kubectl's own messages. Error: the
    // first line of that, if the command fails.
    base::Result<std::string> capture(const std::string& pod, const std::string& container,
                                      const Words& command) const;
    // "kubectl --namespace=shop ...", quoted for a shell.
    std::string commandLine() const;

  private:
    std::string program_;
    Words flags_;
};

// Both standard input and standard output are a terminal.
bool hasTerminal();

}  // namespace cli
