#include "chaos/controller/power.h"

#include <cstring>
#include <format>
#include <sstream>
#include <thread>

#include "base/log.h"
#include "kube/child_process.h"

namespace chaos {
namespace {

using namespace std::chrono_literals;

constexpr size_t kMaxWords = 400;  // of what a command says, for the log
constexpr auto kPoll = 50ms;

std::string tail(const std::string& text) {
    auto end = text.find_last_not_of(" \n");
    auto clean = end == std::string::npos ? "" : text.substr(0, end + 1);
    return clean.size() <= kMaxWords ? clean : clean.substr(clean.size() - kMaxWords);
}

}  // namespace

PowerCommand::PowerCommand(const std::string& command, std::chrono::seconds timeout,
                           SwitchWords words)
    : timeout_(timeout), words_(std::move(words)) {
    std::istringstream parts(command);
    std::string word;
    while (parts >> word) {
        command_.push_back(word);
    }
}

base::Status PowerCommand::set(const std::string& node, bool on, const std::stop_token& stop) {
    if (command_.empty()) {
        return base::fail("the command that switches nodes is empty");
    }
    auto words = command_;
    words.push_back(on ? words_.on : words_.off);
    words.push_back(node);
    std::unique_lock lock(mutex_);
    if (!freed_.wait(lock, stop, [&] { return busy_.count(node) == 0; })) {
        return base::fail("stopped before " + node + " could be switched");
    }
    busy_.insert(node);
    lock.unlock();
    auto done = run(std::move(words), stop);
    lock.lock();
    busy_.erase(node);
    freed_.notify_all();
    return done;
}

base::Status PowerCommand::run(std::vector<std::string> words, const std::stop_token& stop) const {
    using kube::ChildOptions;
    kube::ChildProcess child(words, {.input = ChildOptions::kNull,
                                     .output = ChildOptions::kCapture,
                                     .errors = ChildOptions::kCapture,
                                     .ownGroup = true});
    if (child.startError() != 0) {
        return base::fail(
            std::format("cannot start {}: {}", words[0], std::strerror(child.startError())));
    }
    std::string said;
    std::optional<int> code;
    const auto until = std::chrono::steady_clock::now() + timeout_;
    while (std::chrono::steady_clock::now() < until && !stop.stop_requested()) {
        said += child.output();
        code = child.exitCode();
        if (code) {
            break;
        }
        std::this_thread::sleep_for(kPoll);
    }
    child.kill();
    said += child.output();
    if (code == 0) {
        return {};
    }
    const auto how = !code ? "did not end in time"
                     : child.endingSignal() == 0
                         ? std::format("failed (exit code {})", *code)
                         : std::format("was ended by signal {}", child.endingSignal());
    const auto& node = words.back();
    const auto& verb = words[words.size() - 2];
    // A driver may print credentials of its cloud, and whoever may view a namespace reads the runs.
    base::logWarning("the command that switches nodes " + how,
                     {{"verb", verb}, {"node", node}, {"output", tail(said)}});
    return base::fail("the command that switches nodes " + how + " at `" + verb + " " + node +
                      "`: its output is in the log of this process");
}

DriverCommands::DriverCommands(const std::string& power, const std::string& network)
    : power_(power.empty() ? nullptr : std::make_unique<PowerCommand>(power, kTimeout)),
      cable_(network.empty() ? nullptr
                             : std::make_unique<PowerCommand>(
                                   network, kTimeout, SwitchWords{.on = "heal", .off = "cut"})) {}

}  // namespace chaos
