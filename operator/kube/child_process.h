// Runs another program: a credential plug-in, kubectl, or a driver that stops and starts nodes.
#pragma once

#include <sys/types.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace kube {

struct ChildOptions {
    // Each standard stream is a file descriptor or one of these values.
    static constexpr int kInherit = -1;
    static constexpr int kNull = -2;
    static constexpr int kCapture = -3;  // the stream goes to ChildProcess::output()

    int input = kInherit;
    int output = kInherit;
    int errors = kInherit;
    // Whether the child leads a new process group, so that kill() also ends the child's children.
    // Such a child does not get Ctrl-C, and cannot read from the terminal.
    bool ownGroup = false;
    // Whether the child gets SIGTERM when the thread that started it ends. Linux only.
    bool endsWithThread = false;
    // Environment variables for the child, in addition to those that this process started with.
    std::map<std::string, std::string> variables = {};
};

// A child process. The destructor terminates it, and kills it if it still runs after two seconds.
class ChildProcess {
  public:
    // Starts the command without a shell. A first word without a slash is looked up in the PATH.
    ChildProcess(std::vector<std::string> command, const ChildOptions& options);
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    // Returns the errno of a failed start, or 0.
    int startError() const { return startError_; }
    // Returns the exit code, or nothing while the process runs. As in a shell, the code is 126
    // after a failed start, and 128 plus the signal's number after a fatal signal.
    std::optional<int> exitCode();
    // Returns the signal that ended the process, or 0. Call exitCode() first.
    int endingSignal() const { return signal_; }
    // Returns the captured output since the last call, up to about 1 MiB. Does not block.
    std::string output();
    // Whether output() has reached the end. The child's children can keep the output open.
    bool outputHasEnded() const { return outputHasEnded_; }
    // Sends SIGKILL and waits for the process, unless exitCode() has already returned a code.
    void kill();

  private:
    int start(std::vector<std::string> command, const ChildOptions& options);
    void reap(int flags);

    pid_t pid_ = -1;
    int pipe_ = -1;
    bool ownGroup_;
    bool outputHasEnded_ = false;
    int startError_ = 0;
    int signal_ = 0;
    std::optional<int> exitCode_;
};

// Returns the path of the executable file `name` in the PATH, or an empty string.
std::string findProgram(const std::string& name);

}  // namespace kube
