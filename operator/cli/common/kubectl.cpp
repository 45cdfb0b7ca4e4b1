#include "cli/common/kubectl.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <array>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <sstream>
#include <thread>

#include "base/descriptors.h"
#include "base/text.h"
#include "cli/common/interrupt.h"
#include "kube/environment.h"

namespace cli {
namespace {

constexpr int kCannotExecute = 126;
constexpr std::chrono::milliseconds kChildPoll{10};

std::vector<char*> pointersTo(Words& words) {
    std::vector<char*> out;
    for (auto& word : words) {
        out.push_back(word.data());
    }
    out.push_back(nullptr);
    return out;
}

// Sets up the child's standard streams. It runs between fork and exec, so it must not allocate.
void redirectStreams(Streams streams, int pipe, Redirection redirection) {
    const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
    if (streams == Streams::OutputOnly || streams == Streams::Captured) {
        dup2(null, STDIN_FILENO);
    }
    if (streams == Streams::InputOnly || streams == Streams::Captured) {
        dup2(streams == Streams::Captured ? pipe : null, STDOUT_FILENO);
        dup2(STDOUT_FILENO, STDERR_FILENO);
    }
    if (redirection.input >= 0) {
        dup2(redirection.input, STDIN_FILENO);
    }
    if (redirection.output >= 0) {
        dup2(redirection.output, STDOUT_FILENO);
    }
    if (streams == Streams::Captured) {
        setpgid(0, 0);
    }
}

std::string forShell(const std::string& word) {
    constexpr const char* kPlain =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=./:@";
    if (word.find_first_not_of(kPlain) == std::string::npos) {
        return word;
    }
    std::string out = "'";
    for (const char c : word) {
        out += c == '\'' ? "'\\''" : std::string(1, c);
    }
    return out + "'";
}

std::string kubectlInPath() {
    const char* path = std::getenv("PATH");
    std::istringstream folders(path == nullptr ? "" : path);
    for (std::string folder; std::getline(folders, folder, ':');) {
        std::string program = folder + "/kubectl";
        std::error_code ignored;
        if (!folder.empty() && std::filesystem::is_regular_file(program, ignored) &&
            access(program.c_str(), X_OK) == 0) {
            return program;
        }
    }
    return "";
}

}  // namespace

Child::Child(const std::string& program, const Words& arguments, Streams streams,
             Redirection redirection) {
    Words words{program};
    words.insert(words.end(), arguments.begin(), arguments.end());
    Words variables;
    for (const auto& [name, value] : kube::originalEnvironment()) {
        variables.emplace_back(name).append("=").append(value);
    }
    const auto argv = pointersTo(words);
    const auto envp = pointersTo(variables);
    std::array<int, 2> ends{-1, -1};
    const bool piped = streams != Streams::Captured || base::openPipe(ends.data()) == 0;
    std::cout << std::flush;
    pid_ = piped ? fork() : -1;
    if (pid_ == 0) {
#ifdef __linux__  // on other systems, the child survives if the plugin is killed
        prctl(PR_SET_PDEATHSIG, SIGTERM);
#endif
        std::signal(SIGPIPE, SIG_DFL);
        redirectStreams(streams, ends[1], redirection);
        execve(argv[0], argv.data(), envp.data());
        _exit(kCannotExecute);
    }
    if (pid_ < 0) {
        exitCode_ = kCannotExecute;
    }
    pipe_ = ends[0];
    if (pipe_ >= 0) {
        close(ends[1]);
        fcntl(pipe_, F_SETFL, O_NONBLOCK);
    }
}

Child::~Child() {
    // SIGTERM comes before SIGKILL, so that kubectl can restore the terminal.
    if (!exitCode()) {
        kill(pid_, SIGTERM);
    }
    for (int i = 0; i < 200 && !exitCode(); ++i) {
        std::this_thread::sleep_for(kChildPoll);
    }
    if (!exitCode()) {
        kill(pid_, SIGKILL);
        waitpid(pid_, nullptr, 0);
    }
    if (pipe_ >= 0) {
        close(pipe_);
    }
}

std::optional<int> Child::exitCode() {
    int status = 0;
    if (!exitCode_ && waitpid(pid_, &status, WNOHANG) != 0) {
        exitCode_ = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    }
    return exitCode_;
}

int Child::wait() {
    while (!exitCode() && sleepUnlessInterrupted(kChildPoll)) {
    }
    return interrupted() ? exitCodeOfInterrupt() : *exitCode_;
}

std::string Child::output() const {
    std::string out;
    std::array<char, 4096> block{};
    for (ssize_t size = 0; (size = read(pipe_, block.data(), block.size())) > 0;) {
        out.append(block.data(), static_cast<size_t>(size));
    }
    return out;
}

base::Result<Kubectl> Kubectl::find(const Globals& globals, const Session& session) {
    Kubectl out;
    out.program_ = kubectlInPath();
    if (out.program_.empty()) {
        return base::fail("this verb needs kubectl, which is not in the PATH: install it");
    }
    out.flags_ = {"--namespace=" + session.namespace_};
    // The context is always named, because the current context can change while a command runs.
    if (!session.context.empty()) {
        out.flags_.push_back("--context=" + session.context);
    }
    if (!globals.kubeconfig.empty()) {
        out.flags_.push_back("--kubeconfig=" + globals.kubeconfig);
    }
    return out;
}

std::unique_ptr<Child> Kubectl::start(Words arguments, Streams streams,
                                      Redirection redirection) const {
    arguments.insert(arguments.begin() + 1, flags_.begin(), flags_.end());
    return std::make_unique<Child>(program_, arguments, streams, redirection);
}

int Kubectl::exec(const std::string& pod, const std::string& container,
                  const Words& command) const {
    Words arguments{"exec", hasTerminal() ? "-it" : "-i", pod, "-c", container, "--"};
    arguments.insert(arguments.end(), command.begin(), command.end());
    return start(std::move(arguments), Streams::Inherited)->wait();
}

base::Result<std::string> Kubectl::capture(const std::string& pod, const std::string& container,
                                           const Words& command) const {
    Words arguments{"exec", pod, "-c", container, "--"};
    arguments.insert(arguments.end(), command.begin(), command.end());
    const auto child = start(std::move(arguments), Streams::Captured);
    std::string output;
    while (!child->exitCode()) {
        output += child->output();
        if (!sleepUnlessInterrupted(kChildPoll)) {
            return base::fail("interrupted");
        }
    }
    output += child->output();
    if (child->exitCode() != 0) {
        return base::fail(pod + ": " + base::oneLine(output.substr(0, output.find('\n'))));
    }
    return output;
}

std::string Kubectl::commandLine() const {
    std::string out = "kubectl";
    for (const auto& flag : flags_) {
        out += " " + forShell(flag);
    }
    return out;
}

bool hasTerminal() {
    return isatty(STDIN_FILENO) != 0 && isatty(STDOUT_FILENO) != 0;
}

}  // namespace cli
