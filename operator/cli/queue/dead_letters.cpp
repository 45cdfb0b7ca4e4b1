#include "cli/queue/dead_letters.h"

#include <algorithm>

#include "base/clock.h"
#include "base/text.h"
#include "kube/encoding.h"
#include "plan/queue/backlog.h"

namespace cli {
namespace {

bool isPrintableText(const std::string& body) {
    const bool control = std::ranges::any_of(body, [](char c) {
        return static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\r' && c != '\t';
    });
    return !control && base::isUtf8(body);
}

}  // namespace

base::Result<api::MessageQueue> chooseQueue(const api::ScalableApp& app, const std::string& name) {
    if (!app.queue || app.queue->queues.empty()) {
        return base::fail(app.name + " has no `queue.queues`");
    }
    const auto& queues = app.queue->queues;
    if (auto found = std::ranges::find(queues, name, &api::MessageQueue::name);
        found != queues.end()) {
        return *found;
    }
    for (const auto& queue : queues) {
        if (name == plan::nameInBroker(queue) || name == plan::deadLettersOf(queue) ||
            (name.empty() && queues.size() == 1)) {
            return queue;
        }
    }
    return base::fail((name.empty() ? app.name + " has several queues"
                                    : app.name + " has no queue \"" + base::oneLine(name) + "\"") +
                      ": name one of " + base::join(queues, ", ", &api::MessageQueue::name));
}

bool hasDeliveryLimit(const base::Json& queue, const std::string& brokerVersion) {
    const auto argument = base::intAt(queue, "/arguments/x-delivery-limit");
    const auto policy = base::intAt(queue, "/effective_policy_definition/delivery-limit");
    if (!argument && !policy) {
        return !brokerVersion.starts_with("3.");
    }
    return argument.value_or(-1) >= 0 || policy.value_or(-1) >= 0;
}

base::Json deadLetterJson(const base::Json& properties, const std::string& body) {
    const bool printable = isPrintableText(body);
    const auto seconds = base::intAt(properties, "/headers/x-death/0/time");
    return {{"reason", base::textAt(properties, "/headers/x-death/0/reason")},
            {"diedAt", seconds ? base::formatTime(base::WallTime(std::chrono::seconds(
                                     std::clamp<int64_t>(*seconds, 0, UINT32_MAX))))
                               : ""},
            {"properties", properties},
            {"bytes", body.size()},
            {"bodyEncoding", printable ? "text" : "base64"},
            {"body", printable ? body : kube::base64Encode(body)}};
}

std::string deadLetterText(const base::Json& letter) {
    constexpr size_t kLongestBody = 1000;
    std::string out = base::oneLine(base::textAt(letter, "/reason"));
    out = out.empty() ? "published here" : out + " at " + base::textAt(letter, "/diedAt");
    out += ", " + std::to_string(base::intAt(letter, "/bytes").value_or(0)) + " bytes";
    for (const std::string name : {"content_type", "message_id", "correlation_id"}) {
        if (auto value = base::stringAt(letter, "/properties/" + name)) {
            out += ", " + name + " " + base::oneLine(*value);
        }
    }
    const auto body = base::textAt(letter, "/body");
    out += base::textAt(letter, "/bodyEncoding") == "base64" ? "\n  base64: " : "\n  ";
    out += base::oneLine(base::cutUtf8(body, kLongestBody));
    return out + (body.size() > kLongestBody ? "... (-o json shows all)\n" : "\n");
}

}  // namespace cli
