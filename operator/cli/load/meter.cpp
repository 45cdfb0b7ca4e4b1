#include "cli/load/meter.h"

#include <algorithm>
#include <condition_variable>

#include "base/redact.h"
#include "base/text.h"
#include "cli/common/tunnel.h"
#include "kube/transport.h"
#include "plan/common/proxy_usage.h"

namespace cli::load {
namespace {

constexpr size_t kMostReadingBytes = size_t{1} << 20U;
constexpr size_t kMostProblemBytes = 300;
constexpr std::chrono::seconds kLongestBackoff{60};
constexpr std::chrono::seconds kLongestSilence{20};
// The extra time for the first reading. `kubectl exec` starts slowly on an overloaded node.
constexpr std::chrono::seconds kTimeToStart{40};

// Sleeps for `time`. Returns false if the meter has to stop.
bool pauseFor(std::chrono::milliseconds time, const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any().wait_for(lock, stop, time, [] { return false; });
    return !stop.stop_requested();
}

}  // namespace

Meter::Meter(Kubectl kubectl, std::string pod, Source source, std::chrono::seconds window)
    : kubectl_(std::move(kubectl)),
      pod_(std::move(pod)),
      source_(std::move(source)),
      history_(window),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

Summary Meter::summary() const {
    const std::lock_guard lock(mutex_);
    return history_.summary(std::chrono::steady_clock::now());
}

std::string Meter::problem() const {
    const std::lock_guard lock(mutex_);
    return problem_;
}

void Meter::run(const std::stop_token& stop) {
    std::chrono::seconds backoff{0};
    do {
        source_.port != 0 ? readEndpoint(stop) : readCommand(stop);
        // Wait longer after each failure. Otherwise a user who may not exec into pods would fill
        // the audit log with denials.
        backoff = summary().last.empty()
                      ? std::min(backoff * 2 + std::chrono::seconds(1), kLongestBackoff)
                      : std::chrono::seconds(0);
    } while (pauseFor(backoff + std::chrono::milliseconds(200), stop));
}

void Meter::readEndpoint(const std::stop_token& stop) {
    auto tunnel = Tunnel::open(kubectl_, {pod_, source_.port}, 0, stop);
    if (!tunnel) {
        return fail(tunnel.error().message);
    }
    const auto transport =
        kube::makeBeastTransport({.server = "http://127.0.0.1:" + std::to_string(tunnel->port())});
    const auto get = [&](const std::string& path) {
        return transport->send(
            {.target = path, .accept = "*/*", .timeout = std::chrono::seconds(5)}, stop);
    };
    while (tunnel->isOpen()) {
        Values usage;
        if (source_.reportsUsage) {
            const auto report = get(plan::kProxyUsagePath);
            usage = parseProxyUsage(report ? report->body : "");
        }
        const auto answer = get(source_.path);
        if (!answer) {
            return fail(answer.error().message);
        }
        answer->status == 200 ? record(answer->body, std::move(usage))
                              : fail(source_.path + ": HTTP " + std::to_string(answer->status));
        if (!pauseFor(std::chrono::seconds(kSecondsBetweenReadings), stop)) {
            return;
        }
    }
}

void Meter::readCommand(const std::stop_token& stop) {
    Words arguments{"exec", pod_, "-c", source_.container, "--"};
    arguments.insert(arguments.end(), source_.command.begin(), source_.command.end());
    const auto child = kubectl_.start(std::move(arguments), Streams::Captured);
    std::string text;
    auto lastReading = std::chrono::steady_clock::now() + kTimeToStart;
    for (bool ended = false; !ended && pauseFor(std::chrono::milliseconds(50), stop);) {
        ended = child->exitCode().has_value();
        text += child->output();
        for (size_t end = 0; (end = text.find(kEndOfReading)) != std::string::npos;) {
            record(std::string_view(text).substr(0, end));
            text.erase(0, end + kEndOfReading.size());
            lastReading = std::chrono::steady_clock::now();
        }
        if (text.size() > kMostReadingBytes ||
            std::chrono::steady_clock::now() - lastReading > kLongestSilence) {
            return fail(text);
        }
    }
    if (child->exitCode().value_or(0) != 0) {
        fail(text);
    }
}

void Meter::record(std::string_view text, Values more) {
    auto values = source_.parse(text);
    if (values.empty()) {
        return fail(text);
    }
    values.merge(more);
    const std::lock_guard lock(mutex_);
    history_.add(std::chrono::steady_clock::now(), std::move(values));
    problem_.clear();
}

void Meter::fail(std::string_view why) {
    const auto text = base::trimmed(why);
    const auto line = base::withoutPasswords(text.substr(0, text.find('\n')));
    const std::lock_guard lock(mutex_);
    problem_ = line.empty() ? "no answer" : base::oneLine(base::cutUtf8(line, kMostProblemBytes));
}

}  // namespace cli::load
