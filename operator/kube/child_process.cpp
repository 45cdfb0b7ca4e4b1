#include "kube/child_process.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <format>
#include <mutex>
#include <thread>
#include <tuple>

#include "base/descriptors.h"
#include "base/text.h"
#include "kube/environment.h"

namespace kube {
namespace {

constexpr int kCannotExecute = 126;

std::vector<char*> nullTerminated(std::vector<std::string>& texts) {
    std::vector<char*> out;
    out.reserve(texts.size() + 1);
    for (auto& text : texts) {
        out.push_back(text.data());
    }
    out.push_back(nullptr);
    return out;
}

// Sets up the child's signals, group and streams. Must not allocate, as it runs after fork.
void prepareChild(const ChildOptions& options, int pipe) {
#ifdef __linux__
    if (options.endsWithThread) {
        prctl(PR_SET_PDEATHSIG, SIGTERM);
    }
#endif
    // Signals are reset, or the new program would inherit the blocked and ignored ones.
    sigset_t none;
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, nullptr);
    std::signal(SIGPIPE, SIG_DFL);
    if (options.ownGroup) {
        setpgid(0, 0);
    }
    const int null = open("/dev/null", O_RDWR | O_CLOEXEC);
    for (int stream = 0; const int source : {options.input, options.output, options.errors}) {
        if (source != ChildOptions::kInherit) {
            dup2(source >= 0 ? source : source == ChildOptions::kNull ? null : pipe, stream);
        }
        ++stream;
    }
}

}  // namespace

ChildProcess::ChildProcess(std::vector<std::string> command, const ChildOptions& options)
    : ownGroup_(options.ownGroup) {
    startError_ = start(std::move(command), options);
    if (startError_ != 0) {
        kill();
        exitCode_ = kCannotExecute;
    }
}

// Starts the child, and returns an errno or 0. It uses fork, because posix_spawn cannot implement
// the option `endsWithThread`.
int ChildProcess::start(std::vector<std::string> command, const ChildOptions& options) {
    const auto program = command[0].contains('/') ? command[0] : findProgram(command[0]);
    auto variables = options.variables;
    variables.merge(originalEnvironment());
    std::vector<std::string> assignments;
    assignments.reserve(variables.size());
    for (const auto& [name, value] : variables) {
        assignments.push_back(std::format("{}={}", name, value));
    }
    const auto argv = nullTerminated(command);
    const auto envp = nullTerminated(assignments);

    // Only one child starts at a time. On macOS a new pipe is inheritable for a moment, so a child
    // that another thread starts could keep it open.
    static std::mutex starting;
    const std::lock_guard lock(starting);
    std::array captured{-1, -1};
    std::array failure{-1, -1};  // carries the errno of exec, and closes if exec succeeds
    if (base::openPipe(captured.data()) == 0 && base::openPipe(failure.data()) == 0) {
        pid_ = fork();
    }
    if (pid_ == 0) {
        prepareChild(options, captured[1]);
        execve(program.c_str(), argv.data(), envp.data());
        std::ignore = write(failure[1], &errno, sizeof errno);
        _exit(kCannotExecute);
    }
    int error = pid_ < 0 ? errno : 0;
    close(captured[1]);
    close(failure[1]);
    while (read(failure[0], &error, sizeof error) < 0 && errno == EINTR) {
    }
    close(failure[0]);
    pipe_ = captured[0];
    fcntl(pipe_, F_SETFL, O_NONBLOCK);
    return error;
}

ChildProcess::~ChildProcess() {
    // SIGTERM comes before SIGKILL, so that kubectl can restore the terminal.
    if (!exitCode()) {
        ::kill(pid_, SIGTERM);
    }
    for (int i = 0; i < 200 && !exitCode(); ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    kill();
    close(pipe_);
}

void ChildProcess::reap(int flags) {
    int status = 0;
    pid_t reaped = 0;
    while ((reaped = waitpid(pid_, &status, flags)) < 0 && errno == EINTR) {
    }
    if (reaped != 0) {
        signal_ = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
        exitCode_ = signal_ != 0 ? 128 + signal_ : WEXITSTATUS(status);
    }
}

std::optional<int> ChildProcess::exitCode() {
    if (!exitCode_) {
        reap(WNOHANG);
    }
    return exitCode_;
}

void ChildProcess::kill() {
    if (pid_ > 0 && !exitCode_) {
        ::kill(ownGroup_ ? -pid_ : pid_, SIGKILL);
        reap(0);
    }
}

std::string ChildProcess::output() {
    std::string out;
    std::array<char, 4096> block{};
    for (ssize_t size = 1; size > 0 && out.size() < size_t{1} << 20U;) {
        size = read(pipe_, block.data(), block.size());
        out.append(block.data(), size > 0 ? static_cast<size_t>(size) : 0);
        outputHasEnded_ = size == 0;
    }
    return out;
}

std::string findProgram(const std::string& name) {
    const char* path = std::getenv("PATH");
    for (const auto& folder : base::split(path == nullptr ? "/bin:/usr/bin" : path, ":")) {
        auto program = std::format("{}/{}", folder, name);
        std::error_code ignored;
        if (!folder.empty() && std::filesystem::is_regular_file(program, ignored) &&
            access(program.c_str(), X_OK) == 0) {
            return program;
        }
    }
    return "";
}

}  // namespace kube
