#include "cli/common/kubectl.h"

#include <unistd.h>

#include <iostream>

#include "base/text.h"
#include "cli/common/interrupt.h"

namespace cli {
namespace {

constexpr std::chrono::milliseconds kChildPoll{10};

kube::ChildOptions childOptionsFor(Streams streams, Redirection redirection) {
    using kube::ChildOptions;
    const bool isCaptured = streams == Streams::Captured;
    const int input =
        isCaptured || streams == Streams::OutputOnly ? ChildOptions::kNull : ChildOptions::kInherit;
    const int output = isCaptured                      ? ChildOptions::kCapture
                       : streams == Streams::InputOnly ? ChildOptions::kNull
                                                       : ChildOptions::kInherit;
    return {.input = redirection.input >= 0 ? redirection.input : input,
            .output = redirection.output >= 0 ? redirection.output : output,
            .errors = output,
            .ownGroup = isCaptured,
            .endsWithThread = true};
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

}  // namespace

int Child::wait() {
    while (!exitCode() && sleepUnlessInterrupted(kChildPoll)) {
    }
    return interrupted() ? exitCodeOfInterrupt() : exitCode().value();
}

base::Result<Kubectl> Kubectl::find(const Globals& globals, const Session& session) {
    Kubectl out;
    out.program_ = kube::findProgram("kubectl");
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
    arguments.insert(arguments.begin(), program_);
    std::cout << std::flush;
    return std::make_unique<Child>(std::move(arguments), childOptionsFor(streams, redirection));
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
