#include "cli/status/status_reader.h"

#include <netdb.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <set>

#include "api/labels.h"
#include "chaos/model/kinds.h"
#include "cli/common/lookup.h"
#include "cli/pods/missing_log.h"
#include "cli/status/operator_presence.h"
#include "cli/status/out_of_date.h"
#include "cli/status/stale_secrets.h"
#include "kube/resolver.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

constexpr std::chrono::seconds kDnsLookupTimeout{3};
constexpr std::chrono::seconds kSecretsEvery{30};
constexpr std::chrono::seconds kOperatorCheckEvery{10};

// Returns each node's zone. The map is empty if the user may not read nodes, which is not an error.
std::map<std::string, std::string> zones(kube::Client& client) {
    std::map<std::string, std::string> out;
    auto nodes = client.list(chaos::kNodes, {}, {});
    if (nodes) {
        for (const auto& node : nodes->items) {
            auto zone = node->meta().labels.find("topology.kubernetes.io/zone");
            if (zone != node->meta().labels.end()) {
                out[node->meta().key.name] = zone->second;
            }
        }
    }
    return out;
}

std::string digits(const kube::Address& address) {
    std::array<char, NI_MAXHOST> text{};
    getnameinfo(address.get(), address.size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    return text.data();
}

NameLookup lookUp(const std::string& host) {
    NameLookup out{.host = host, .addresses = {}, .problem = ""};
    auto until = std::chrono::steady_clock::now() + kDnsLookupTimeout;
    auto found = kube::resolve(host, 80, until, {});
    if (!found) {
        out.problem = found.error().is(kube::ErrorKind::Timeout) ? "" : found.error().message;
        return out;
    }
    std::set<std::string> addresses;
    for (const auto& address : *found) {
        addresses.insert(digits(address));
    }
    out.addresses.assign(addresses.begin(), addresses.end());
    return out;
}

// Returns the last log lines of a crashed container, or "" if there are none or the read fails.
std::string lastLines(kube::Client& client, const std::string& namespace_, const Program& program) {
    std::string target = "/api/v1/namespaces/" + namespace_ + "/pods/" + program.pod +
                         "/log?tailLines=5&limitBytes=4096";
    target += program.container.empty() ? "" : "&container=" + program.container;
    target += program.endedBefore ? "&previous=true" : "";
    auto text = client.getRaw(target, {});
    return text && !isErrorInPlaceOfLog(*text) ? *text : "";
}

}  // namespace

StatusReader::StatusReader(kube::Client& client, kube::ObjectKey key)
    : client_(client), key_(std::move(key)) {}

kube::ApiResult<AppSnapshot> StatusReader::read() {
    auto app = client_.get(reconcile::scalableApps(), key_, {});
    if (!app) {
        return std::unexpected(app.error());
    }
    auto object = (*app)->json();
    const auto status = api::statusIn<api::AppStatus>(object);
    auto host = publicName(object, status);
    if (host.empty()) {
        lookup_.reset();
    } else if (!lookup_ || lookup_->host != host) {
        lookup_ = lookUp(host);
    }
    kube::ListOptions ours;
    ours.namespace_ = key_.namespace_;
    ours.labelSelector = std::string(api::kAppLabel) + "=" + key_.name;
    auto services = listAsJson(client_, *reconcile::childType("v1", "Service"), ours);
    if (!services) {
        return std::unexpected(services.error());
    }
    auto pods = listAsJson(client_, *reconcile::childType("v1", "Pod"), ours);
    if (!pods) {
        return std::unexpected(pods.error());
    }
    // The zones are read again when a pod is on a new node, such as one that an autoscaler added.
    const auto onNewNode = [&](const base::Json& pod) {
        const auto node = base::textAt(pod, "/spec/nodeName");
        return !node.empty() && seenNodes_.insert(node).second;
    };
    if (std::ranges::count_if(*pods, onNewNode) > 0) {
        zoneOfNode_ = zones(client_);
    }
    Evidence evidence{.services = std::move(*services),
                      .pods = std::move(*pods),
                      .zoneOfNode = zoneOfNode_,
                      .lookup = lookup_};
    if (auto program = failingProgram(status, evidence.pods)) {
        evidence.log = lastLines(client_, key_.namespace_, *program);
    }
    // `status --watch` checks the Secrets only rarely, because audit logs record each read of one.
    if (const auto now = std::chrono::steady_clock::now(); now >= nextSecretCheck_) {
        nextSecretCheck_ = now + kSecretsEvery;
        secrets_ = checkSecrets(client_, key_.namespace_, evidence.pods);
    }
    evidence.changedSecrets = secrets_.changed;
    auto view = viewOf(object, evidence);
    if (const auto now = std::chrono::steady_clock::now(); now >= nextOperatorCheck_) {
        nextOperatorCheck_ = now + kOperatorCheckEvery;
        operator_ = findOperator(client_, base::systemClock().wall());
        schedules_ = readSchedules(client_, key_.namespace_, key_.name, base::systemClock().wall());
    }
    view.operator_ = operator_;
    if (!secrets_.forbidden.empty()) {
        view.notChecked = uncheckedSecretsText(secrets_.forbidden);
    }
    view.chaosSchedules = schedules_;
    for (const auto& schedule : schedules_) {
        if (!schedule.problem.empty()) {
            view.warnings.push_back("chaos schedule " + schedule.name + ": " + schedule.problem);
        }
    }
    view.outOfDate = whyOutOfDate(status, evidence.pods, base::systemClock().wall());
    return AppSnapshot{
        .app = std::move(object), .pods = std::move(evidence.pods), .view = std::move(view)};
}

}  // namespace cli
