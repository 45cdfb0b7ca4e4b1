#include "chaos/controller/webhook.h"

#include <algorithm>
#include <chrono>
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
    const std::string url(kube::trim(text));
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
    out.connection.certificateAuthority.data = kube::readFile(folder + "/ca.crt").valueOr("");
    const auto host = kube::hostOf(origin);
    out.connection.ignoresProxyVariables =
        host.find_first_of(".:") == std::string::npos || (host + ".").contains(".svc.");
    out.connection.transport = kube::TransportKind::Beast;
    return out;
}

}  // namespace

base::Json webhookMessage(const kube::ObjectKey& schedule, const base::Json& notification) {
    const auto field = [&](const char* pointer) { return base::textAt(notification, pointer); };
    const bool resilient = field("/verdict") == "Resilient";
    const bool hasNews = !base::arrayAt(notification, "/newFindings").empty();
    auto text = "Chaos schedule " + asCodeSpan(schedule.str()) + ": run " +
                asCodeSpan(field("/run")) + " of " + asCodeSpan(field("/app")) + " was " +
                field("/verdict") +
                (!resilient ? " (" + field("/reason") + ")."
                 : hasNews  ? ", with a new finding."
                            : " again.");
    if (!resilient) {
        text += "\n" + asCodeSpan(field("/message"));
    }
    if (const auto harm = field("/harm"); !harm.empty()) {
        text += "\nThe harm remains: " + asCodeSpan(harm);
    }
    for (const auto& finding : report::findingsIn(notification)) {
        text += "\nFinding: " + asCodeSpan(report::evidenceLine(finding)) +
                "\nFix: " + asCodeSpan(report::remedyLine(finding));
    }
    for (const auto& caveat : report::caveatsIn(notification)) {
        text += "\nCaveat: " + asCodeSpan(caveat);
    }
    if (!resilient || hasNews) {
        text += "\nReport: " + asCodeSpan("kubectl scalableapp chaos report " + field("/run") +
                                          " -n " + schedule.namespace_);
    }
    if (base::boolAt(notification, "/stopped") == true) {
        text += "\nThe schedule has stopped. To continue: " +
                asCodeSpan(schedule::acknowledgeCommand(schedule.namespace_, field("/run")));
    }
    base::Json out{{"text", text}, {"namespace", schedule.namespace_}, {"schedule", schedule.name}};
    out.update(notification);
    return out;
}

WebhookReconciler::WebhookReconciler(kube::Client& client, std::string folder, EventSink events)
    : client_(client), folder_(std::move(folder)), events_(std::move(events)) {}

base::Status WebhookReconciler::post(const base::Json& message, const std::stop_token& stop) const {
    const auto receiver = receiverIn(folder_);
    if (!receiver) {
        return base::failWith(receiver.error());
    }
    const auto response = kube::makeTransport(receiver->connection)
                              ->send({.method = "POST",
                                      .target = receiver->target,
                                      .contentType = "application/json",
                                      .body = base::dumpJson(message),
                                      .timeout = kWebhookTimeout},
                                     stop);
    if (!response) {
        // The transport's error is safe to log. It names the host, but not the secret path.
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
    const auto object = (*got)->json();
    const std::string first = "/status/pendingNotifications/0";
    const auto* notification = base::at(object, first);
    if (notification == nullptr) {
        return runtime::Outcome::done();
    }
    const auto runName = base::textAt(*notification, "/run");
    if (const auto sent = post(webhookMessage(key, *notification), context.stop); !sent) {
        events_({.regarding = {.apiVersion = kChaosSchedules.apiVersion(),
                               .kind = kChaosSchedules.kind,
                               .key = key,
                               .uid = (*got)->meta().uid},
                 .type = runtime::EventType::Warning,
                 .reason = "WebhookFailed",
                 .action = "Notify",
                 .note = "the message for run " + runName +
                         " will be sent again: " + sent.error().message});
        return runtime::Outcome::after(kWebhookRetry);
    }
    const auto patch =
        base::Json::array({{{"op", "test"}, {"path", first + "/run"}, {"value", runName}},
                           {{"op", "remove"}, {"path", first}}});
    const auto removed = client_.patch(kChaosSchedules, key, kube::PatchType::JsonPatch, patch,
                                       context.stop, "status");
    return removed ? runtime::Outcome::after(std::chrono::milliseconds(0))
                   : afterError(removed.error());
}

}  // namespace chaos
