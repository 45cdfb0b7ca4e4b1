#include "chaos/controller/farewell.h"

#include "base/log.h"
#include "chaos/controller/abort.h"
#include "runtime/alarm.h"

namespace chaos {
namespace {

using namespace std::chrono_literals;

constexpr const char* kWhy = "the chaos controller is being removed";

}  // namespace

Farewell::Farewell(kube::Client& client, const base::Clock& clock,
                   std::vector<std::string> namespaces, const SweepOptions& sweep, Drivers drivers)
    : client_(client),
      clock_(clock),
      namespaces_(std::move(namespaces)),
      everything_(sweep),
      sweep_(client, clock, drivers) {
    everything_.all = true;
    if (namespaces_.empty()) {
        namespaces_.emplace_back();
    }
}

std::vector<std::string> Farewell::look(const std::stop_token& stop) {
    auto now = clock_.steady();
    since_ = since_.value_or(now);
    auto left = notEnded(stop);
    return left.empty() || now >= *since_ + kPatience ? takeBack(stop) : left;
}

std::vector<std::string> Farewell::notEnded(const std::stop_token& stop) {
    std::vector<std::string> out;
    for (const auto& one : namespaces_) {
        auto asked = abortRuns(client_, one, kWhy, stop);
        for (const auto& run : asked.runs) {
            out.push_back("run " + run + " is asked to end");
        }
        out.insert(out.end(), asked.problems.begin(), asked.problems.end());
    }
    return out;
}

std::vector<std::string> Farewell::takeBack(const std::stop_token& stop) {
    std::vector<std::string> out;
    auto options = everything_;
    for (const auto& one : namespaces_) {
        options.namespace_ = one;
        auto swept = sweep_.once(options, stop);
        options.nodes = false;  // they have no namespace: once is enough
        for (const auto& what : swept.reverted) {
            base::logInfo("taken back", {{"what", what}});
        }
        out.insert(out.end(), swept.problems.begin(), swept.problems.end());
    }
    return out;
}

bool Farewell::wait(const std::stop_token& stop) {
    runtime::Alarm alarm(clock_);
    std::vector<std::string> told;
    while (!stop.stop_requested()) {
        auto left = look(stop);
        if (left.empty()) {
            return true;
        }
        if (left != told) {
            for (const auto& what : left) {
                base::logWarning("waiting", {{"for", what}});
            }
            told = std::move(left);
        }
        alarm.sleep(1s, stop);
    }
    return false;
}

}  // namespace chaos
