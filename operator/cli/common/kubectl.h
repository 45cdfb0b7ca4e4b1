// Runs the user's kubectl for exec, attach and port-forward. Any thread may use it, but a child
// process is killed when the thread that started it ends.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "cli/common/command.h"
#include "kube/child_process.h"

namespace cli {

using Words = std::vector<std::string>;

// How a child process's standard input, output and error are connected.
enum class Streams {
    Inherited,
    InputOnly,   // the child's output is discarded
    OutputOnly,  // the child gets no input
    Captured,    // output and errors go to Child::output(), and the child does not get Ctrl-C
};

// File descriptors that replace a child's standard input and output. With -1, `Streams` decides.
struct Redirection {
    int input = -1;
    int output = -1;
};

class Child : public kube::ChildProcess {
  public:
    using ChildProcess::ChildProcess;

    // Waits for the process and returns its exit code, or exitCodeOfInterrupt() after a signal.
    int wait();
};

class Kubectl {
  public:
    // Finds kubectl, and fails if it is not in the PATH.
    static base::Result<Kubectl> find(const Globals& globals, const Session& session);

    // Starts kubectl. `arguments` begin with its subcommand, and the connection flags are added.
    std::unique_ptr<Child> start(Words arguments, Streams streams,
                                 Redirection redirection = {}) const;
    // Runs a command in a pod with this process's input and terminal, and returns its exit code.
    int exec(const std::string& pod, const std::string& container, const Words& command) const;
    // Runs a command in a pod without input, and returns its output mixed with kubectl's messages.
    // If the command fails, the error is the first line of that output.
    base::Result<std::string> capture(const std::string& pod, const std::string& container,
                                      const Words& command) const;
    // Returns "kubectl" with the connection flags, quoted for a shell.
    std::string commandLine() const;

  private:
    std::string program_;
    Words flags_;
};

// Whether both standard input and standard output are a terminal.
bool hasTerminal();

}  // namespace cli
