#include "chaos/controller/webhook.h"

#include <algorithm>
#include <chrono>
#include <format>
#include <utility>

#include "base/log.h"
#include "base/text.h"
#include "chaos/controller/after_error.h"
#include "chaos/model/kinds.h"
#include "chaos/report/findings.h"
#include "chaos/schedule/standing.h"
#include "kube/config.h"
#include "kube/encoding.h"
#include "kube/server_url.h"

namespace chaos {
namespace {

constexpr std::chrono::seconds kWebhookTimeout{10};
constexpr std::chrono::seconds kWebhookRetry{30};

// Wraps text in a Markdown code span, in which Mattermost ignores markup and mentions. Angle
// brackets are replaced, because Slack parses mentions and links even inside a code span.
std::string asCodeSpan(const std::string& text) {
    std::string out = "`";
    for (const char c : base::oneLine(text)) {
        if (c == '<' || c == '>') {
            out += c == '<' ? "‹" : "›";
        } else {
            out += c == '`' ? '\'' : c;
        }
    }
    return out + "`";
}

struct Receiver {
    kube::ClusterConfig connection;
    std::string target;
};

base::Result<Receiver> receiverIn(const std::string& folder) {
    const auto file = kube::readFile(folder + "/url");
    if (!file) {
        return base::fail(
            "the Secret of chaos.webhook.secretName does not exist, or has no key url");
    }
    std::string_view text = *file;
    text.remove_prefix(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);  // a byte-order mark
    const auto url = base::trimmed(text);
    if ((!url.starts_with("https://") && !url.starts_with("http://")) ||
        !std::ranges::all_of(url, [](char c) { return c > ' ' && c <= '~'; })) {
        return base::fail(
            "the key url in the Secret of chaos.webhook.secretName is no HTTP(S) URL");
    }
    const auto authority = url.find("//") + 2;
    const auto path = std::min(url.find_first_of("/?", authority), url.size());
    const auto origin = url.substr(0, path);
    Receiver out{.connection = {}, .target = url.substr(path)};
    out.target.insert(0, out.target.starts_with('/') ? "" : "/");
    out.connection.server = url.substr(0, authority) + kube::authorityOf(origin);
    out.connection.basicAuth = kube::userOf(origin);
    out.connection.certificateAuthority.data = kube::readFile(folder + "/ca.crt").value_or("");
    const auto host = kube::hostOf(origin);
    out.connection.ignoresProxyVariables =
        host.find_first_of(".:") == std::string::npos || (host + ".").contains(".svc.");
    out.connection.transport = kube::TransportKind::Beast;
    return out;
}

}  // namespace

base::Json webhookMessage(const kube::ObjectKey& schedule, const Notification& notification) {
    const bool resilient = notification.verdict == run::Verdict::Resilient;
    const bool hasNews = !notification.newFindings.empty();
    auto text = std::format("Chaos schedule {}: run {} of {} was {}", asCodeSpan(schedule.str()),
                            asCodeSpan(notification.run), asCodeSpan(notification.app),
                            api::word(notification.verdict));
    if (resilient) {
        text += hasNews ? ", with a new finding." : " again.";
    } else {
        text += std::format(" ({}).\n{}", notification.reason, asCodeSpan(notification.message));
    }
    if (!notification.harm.empty()) {
        text += "\nThe harm remains: " + asCodeSpan(notification.harm);
    }
    for (const auto& finding : notification.findings) {
        text += "\nFinding: " + asCodeSpan(report::evidenceLine(finding)) +
                "\nFix: " + asCodeSpan(report::remedyLine(finding));
    }
    for (const auto& caveat : notification.caveats) {
        text += "\nCaveat: " + asCodeSpan(caveat);
    }
    if (!resilient || hasNews) {
        text += "\nReport: " + asCodeSpan("kubectl scalableapp chaos report " + notification.run +
                                          " -n " + schedule.namespace_);
    }
    if (notification.stopped) {
        text += "\nThe schedule has stopped. To continue: " +
                asCodeSpan(schedule::acknowledgeCommand(schedule.namespace_, notification.run));
    }
    base::Json out{{"text", text}, {"namespace", schedule.namespace_}, {"schedule", schedule.name}};
    out.update(api::toJson(notification));
    return out;
}

WebhookReconciler::WebhookReconciler(kube::Client& client, std::string folder, EventSink events)
    : client_(client), folder_(std::move(folder)), events_(std::move(events)) {}

base::Status WebhookReconciler::post(const base::Json& message, const std::stop_token& stop) const {
    const auto receiver = receiverIn(folder_);
    if (!receiver) {
        return std::unexpected(receiver.error());
    }
    const auto response = kube::makeTransport(receiver->connection)
                              ->send({.method = "POST",
                                      .target = receiver->target,
                                      .contentType = "application/json",
                                      .body = base::dumpJson(message),
                                      .timeout = kWebhookTimeout},
                                     stop);
    if (!response) {
        // This error is safe to log. It names the host, but not the URL's path, which is secret.
        base::logWarning("the webhook's receiver did not respond",
                         {{"error", response.error().message}});
        return base::fail("the receiver did not respond: the chaos controller's log says why");
    }
    if (response->status < 200 || response->status > 299) {
        return base::fail("the receiver responded with HTTP " + std::to_string(response->status));
    }
    return {};
}

runtime::Outcome WebhookReconciler::reconcile(const kube::ObjectKey& key,
                                              const runtime::ReconcileContext& context) {
    const auto got = client_.get(kChaosSchedules, key, context.stop);
    if (!got) {
        return afterError(got.error());
    }
    const auto pending = api::statusIn<ScheduleStatus>((*got)->json()).pendingNotifications;
    if (pending.empty()) {
        return runtime::Outcome::done();
    }
    const auto& oldest = pending.front();
    if (const auto sent = post(webhookMessage(key, oldest), context.stop); !sent) {
        events_({.regarding = {.apiVersion = kChaosSchedules.apiVersion(),
                               .kind = kChaosSchedules.kind,
                               .key = key,
                               .uid = (*got)->meta().uid},
                 .type = runtime::EventType::Warning,
                 .reason = "WebhookFailed",
                 .action = "Notify",
                 .note = "the message for run " + oldest.run +
                         " will be sent again: " + sent.error().message});
        return runtime::Outcome::after(kWebhookRetry);
    }
    const auto removed = client_.patch(kChaosSchedules, key, kube::PatchType::JsonPatch,
                                       patchThatRemoves(oldest), context.stop, "status");
    return removed ? runtime::Outcome::after(std::chrono::milliseconds(0))
                   : afterError(removed.error());
}

}  // namespace chaos
