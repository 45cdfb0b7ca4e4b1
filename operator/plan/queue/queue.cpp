#include "plan/queue/queue.h"

#include <algorithm>

#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/names.h"
#include "plan/common/network_policy.h"
#include "plan/common/rollout.h"
#include "plan/pod/pod_template.h"
#include "plan/queue/alarms.h"
#include "plan/queue/backlog.h"
#include "plan/queue/embedded.h"
#include "plan/queue/placement.h"
#include "plan/queue/settings.h"
#include "plan/queue/state.h"
#include "plan/queue/topology.h"
#include "plan/queue/versions.h"
#include "plan/stateful/secrets.h"
#include "plan/stateful/stateful_set.h"
#include "plan/stateful/volumes.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;

constexpr const char* kContainer = "rabbitmq";
constexpr int64_t kUser = 999;  // "rabbitmq" of the image
constexpr int64_t kPort = 5672;
// rabbitmqctl listens here, and the other brokers send it their part of a listing.
constexpr int64_t kCliPort = 35672;
// stop.sh has a minute to wait and forty seconds to hand over.
constexpr int64_t kGraceSeconds = 120;
// A broker that is ready again takes part in every queue a little later.
constexpr int64_t kBetweenRestarts = 10;

// On the first broker's pod: it may found a cluster.
constexpr const char* kMayFoundAnnotation = "scalableapp.dev/may-found";

// On the template: the scripts of this folder.
constexpr const char* kStartAnnotation = "scalableapp.dev/start.sh";
constexpr const char* kStopAnnotation = "scalableapp.dev/stop.sh";
constexpr const char* kAskAnnotation = "scalableapp.dev/ask.sh";

struct File {
    const char* path;
    const char* annotation;
    std::string text;
};

std::vector<File> filesOf(const ScalableApp& app) {
    return {{"settings.conf", "scalableapp.dev/settings.conf", brokerSettings(app)},
            {"start.sh", kStartAnnotation, std::string(kQueueStartSh)},
            {"stop.sh", kStopAnnotation, std::string(kQueueStopSh)},
            {"ask.sh", kAskAnnotation, std::string(kQueueAskSh)},
            {"ready.sh", "scalableapp.dev/ready.sh", std::string(kQueueReadySh)}};
}

std::string brokerAt(const ScalableApp& app, int64_t number) {
    return brokerName(app) + "-" + std::to_string(number);
}

Json portOf(const char* name, int64_t number) {
    return {{"name", name}, {"port", number}, {"protocol", "TCP"}};
}

// --- services

Json clientService(const ScalableApp& app) {
    Json out = childOf(app, "v1", "Service", queueServiceName(app), kQueueTier);
    out["spec"] = {{"selector", selectorFor(app, kQueueTier)},
                   {"ports", Json::array({portOf("amqp", kPort),
                                          portOf("management", kBrokerManagementPort)})}};
    return out;
}

// By which the others find this broker, ready or not: they have to, to get ready.
Json brokerService(const ScalableApp& app, int64_t number) {
    Json out = childOf(app, "v1", "Service", brokerAt(app, number), kQueueTier);
    Json selector = selectorFor(app, kQueueTier);
    selector["statefulset.kubernetes.io/pod-name"] = brokerAt(app, number);
    out["spec"] = {{"selector", std::move(selector)},
                   {"publishNotReadyAddresses", true},
                   {"ports", Json::array({portOf("epmd", 4369), portOf("erlang", 25672),
                                          portOf("cli", kCliPort), portOf("amqp", kPort),
                                          portOf("management", kBrokerManagementPort)})}};
    return out;
}

// --- pods

std::string peersOf(const ScalableApp& app) {
    std::string out;
    for (int64_t i = 0; i < app.queue->replicas; ++i) {
        out += (out.empty() ? "" : " ") + brokerAt(app, i);
    }
    return out;
}

Json script(const char* name) {
    return Json::array({"bash", std::string("/etc/rabbitmq/") + name});
}

// There is no liveness probe: it would restart a broker that is slow to start.
Json readinessOf(const ScalableApp& app) {
    if (app.queue->replicas == 1) {
        return {{"tcpSocket", {{"port", "amqp"}}},
                {"periodSeconds", 2},
                {"timeoutSeconds", 2},
                {"failureThreshold", 3}};
    }
    return {{"exec", {{"command", script("ready.sh")}}},
            {"periodSeconds", 3},
            {"timeoutSeconds", 10},
            {"failureThreshold", 2}};
}

Json containerOf(const ScalableApp& app) {
    auto port = [](const char* name, int64_t number) {
        return Json{{"name", name}, {"containerPort", number}, {"protocol", "TCP"}};
    };
    return {
        {"name", kContainer},
        {"image", app.queue->image},
        {"command", script("start.sh")},
        {"env", Json::array({{{"name", "PEERS"}, {"value", peersOf(app)}},
                             {{"name", "LANG"}, {"value", "C.UTF-8"}},
                             {{"name", "RABBITMQ_LOG_BASE"}, {"value", "/tmp"}},
                             {{"name", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"},
                              {"value", erlangArguments(*app.queue)}}})},
        {"ports", Json::array({port("amqp", kPort), port("management", kBrokerManagementPort),
                               port("metrics", kBrokerMetricsPort)})},
        {"resources", brokerResources(app.queue->resources)},
        {"readinessProbe", readinessOf(app)},
        {"lifecycle", {{"preStop", {{"exec", {{"command", script("stop.sh")}}}}}}},
        {"volumeMounts",
         Json::array({{{"name", "data"}, {"mountPath", "/var/lib/rabbitmq"}},
                      {{"name", "settings"}, {"mountPath", "/etc/rabbitmq"}, {"readOnly", true}},
                      {{"name", "tmp"}, {"mountPath", "/tmp"}}})},
        {"securityContext", lockedContainer()}};
}

// Files of the template, of the pod itself and of the Secret, side by side.
Json settingsVolume(const ScalableApp& app) {
    auto items = Json::array();
    for (const auto& file : filesOf(app)) {
        items.push_back(annotationFile(file.path, file.annotation));
    }
    items.push_back(annotationFile("may-found", kMayFoundAnnotation));
    auto secrets = Json::array();
    for (const char* key : {"cookie", "login", "user.conf"}) {
        secrets.push_back({{"key", key}, {"path", key}});
    }
    constexpr int64_t kForTheGroup = 0440;
    return {{"name", "settings"},
            {"projected",
             {{"defaultMode", kForTheGroup},
              {"sources",
               Json::array({{{"downwardAPI", {{"items", items}}}},
                            {{"secret", {{"name", brokerName(app)}, {"items", secrets}}}}})}}}};
}

base::Result<Json> podOf(const ScalableApp& app) {
    Json out{{"metadata", {{"labels", labelsFor(app, kQueueTier)}}},
             {"spec",
              {{"automountServiceAccountToken", false},
               {"enableServiceLinks", false},
               {"terminationGracePeriodSeconds", kGraceSeconds},
               {"securityContext",
                {{"runAsNonRoot", true},
                 {"runAsUser", kUser},
                 {"runAsGroup", kUser},
                 {"fsGroup", kUser},
                 {"fsGroupChangePolicy", "OnRootMismatch"},
                 {"seccompProfile", {{"type", "RuntimeDefault"}}}}},
               {"containers", Json::array({containerOf(app)})},
               {"volumes", Json::array({settingsVolume(app),
                                        {{"name", "tmp"}, {"emptyDir", Json::object()}}})}}}};
    placeBroker(app, out["spec"]);
    for (const auto& file : filesOf(app)) {
        out["metadata"]["annotations"][file.annotation] = file.text;
    }
    return withOverrides(std::move(out), app.queue->overrides, labelsFor(app, kQueueTier));
}

Json inputsOf(const ScalableApp& app) {
    const auto& queue = *app.queue;
    Json out = templateInputs(queue.image, queue.resources, queue.overrides);
    out["replicas"] = queue.replicas;
    for (const auto& zone : app.zones) {
        out["zones"].push_back(zone.name);
    }
    for (const auto& parameter : queue.parameters) {
        out["parameters"][parameter.name] = parameter.value;
    }
    return out;
}

Json brokersOf(const ScalableApp& app, const Observed& observed, Json pod) {
    const auto& storage = app.queue->storage;
    const auto* present = findChild(observed, "StatefulSet", brokerName(app));
    Json out = statefulSet(
        app, {.name = brokerName(app),
              .tier = kQueueTier,
              .members = app.queue->replicas,
              .pod = std::move(pod),
              .claims = claimsOf(present, claim("data", storage.sizeGiB, storage.storageClassName)),
              .running = present,
              .inputs = inputsOf(app)});
    out["spec"]["updateStrategy"] = {{"type", "RollingUpdate"}};
    out["spec"]["minReadySeconds"] = kBetweenRestarts;
    return out;
}

// A rolling update waits until the last broker is ready, and that one waits for the first. So the
// correction of a template that lets no broker start would never reach the others.
std::vector<const Json*> stuckBrokers(const ScalableApp& app, const Observed& observed) {
    const auto* present = findChild(observed, "StatefulSet", brokerName(app));
    if (present == nullptr || !readyBrokers(observed).empty()) {
        return {};
    }
    auto outdated = outdatedMembers(*present, childrenOf(observed, kQueueTier));
    bool broken = std::any_of(outdated.begin(), outdated.end(), [](const Json* pod) {
        auto cause = causeOfPod(*pod);
        return cause && !cause->starting;
    });
    return broken ? outdated : std::vector<const Json*>();
}

// --- secrets

void putSecrets(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    auto put = [&](const std::string& name, const std::map<std::string, std::string>& values) {
        if (secretMayBeMissing(observed, "StatefulSet", brokerName(app), name)) {
            out.secrets.push_back(secretOf(app, name, kQueueTier, values));
        }
    };
    auto password = [](const char* purpose) { return std::string("${password:") + purpose + "}"; };
    const std::string own = password(kOperatorPurpose);
    put(brokerName(app), {{"cookie", password("rabbitmq-cookie")},
                          {"login", kOperatorUser + (":" + own)},
                          {"user.conf", std::string("default_user = ") + kOperatorUser +
                                            "\ndefault_pass = " + own + "\n"}});
    const std::string host = queueHost(app);
    put(queueServiceName(app),
        {{"type", "rabbitmq"},
         {"provider", "scalableapp"},
         {"host", host},
         {"port", std::to_string(kPort)},
         {"username", kClientUser},
         {"password", password(kClientPurpose)},
         {"uri", std::string("amqp://") + kClientUser + ":" + password(kClientPurpose) + "@" +
                     host + ":" + std::to_string(kPort)}});
}

// --- who may found a cluster

bool hasMember(const Json& claim) {
    return !annotationOf(claim, kMemberAnnotation).empty();
}

// Disks remember that a cluster is there. As long as one does, whoever comes with an empty disk has
// to join it, the first broker too.
void keepOneCluster(const ScalableApp& app, const Observed& observed, TierIntents& out) {
    auto claims = volumesOf(observed, kQueueTier);
    bool founded = std::any_of(claims.begin(), claims.end(),
                               [](const Json* claim) { return hasMember(*claim); });
    for (const auto* broker : runningBrokers(observed)) {
        auto name = textAt(*broker, "/metadata/name");
        auto claim = std::find_if(claims.begin(), claims.end(), [&](const Json* one) {
            return textAt(*one, "/metadata/name") == "data-" + name;
        });
        if (isReadyPod(*broker) && claim != claims.end() && !hasMember(**claim)) {
            out.annotations.push_back(annotationPatch(**claim, kMemberAnnotation, "true"));
        }
    }
    const auto* first = findChild(observed, "Pod", brokerAt(app, 0));
    if (!founded && first != nullptr && !isReadyPod(*first) &&
        annotationOf(*first, kMayFoundAnnotation).empty()) {
        out.annotations.push_back(annotationPatch(*first, kMayFoundAnnotation, "true"));
    }
}

// --- what cannot be built

Cause problemOf(const char* reason, const std::string& detail) {
    return {.reason = reason, .subject = "", .detail = detail, .since = "", .needsHelp = true};
}

std::optional<Cause> problem(const ScalableApp& app, const Observed& observed) {
    int64_t memory = brokerMemoryMiB(app.queue->resources);
    if (memory < kLeastBrokerMiB) {
        return problemOf("MemoryTooSmall", "`queue.resources` gives a broker " +
                                               std::to_string(memory) + " MiB of memory: give it " +
                                               std::to_string(kAdvisedBrokerMiB) + "Mi or more");
    }
    // Alone it would wait for the others for ever.
    for (const auto* claim : volumesOf(observed, kQueueTier)) {
        bool another = textAt(*claim, "/metadata/name") != "data-" + brokerAt(app, 0);
        if (app.queue->replicas == 1 && another && hasMember(*claim)) {
            return problemOf("BrokersHaveData",
                             "`queue.replicas` is 1, and there are the disks of 3 brokers, two of "
                             "which make the majority: set it to 3");
        }
    }
    return upgradeProblem(app, observed);
}

template <class Item>
void append(std::vector<Item>& to, const std::vector<Item>& more) {
    to.insert(to.end(), more.begin(), more.end());
}

TierIntents intents(const ScalableApp& app, const Observed& observed) {
    TierIntents out;
    putSecrets(app, observed, out);
    out.problem = problem(app, observed);
    auto pod = podOf(app);
    if (!pod && !out.problem) {
        out.problem = invalidPatch(pod.error().message);
    }
    if (out.problem) {
        return out;
    }
    auto topology = topologyOf(app, observed);
    out.objects.push_back(clientService(app));
    if (!topology.verified.empty()) {
        out.objects.back()["metadata"]["annotations"][kVerifiedAnnotation] = topology.verified;
    }
    for (int64_t i = 0; i < app.queue->replicas; ++i) {
        out.objects.push_back(brokerService(app, i));
    }
    out.objects.push_back(memberBudget(app, brokerName(app), kQueueTier));
    out.objects.push_back(
        closedTo(app, brokerName(app), kQueueTier,
                 {.application = {kPort}, .operator_ = {kBrokerManagementPort, kBrokerMetricsPort}},
                 observed.environment.operatorNamespace));
    out.objects.push_back(brokersOf(app, observed, std::move(pod).value()));
    out.replaced = stuckBrokers(app, observed);
    out.patches = growVolumes(observed, kQueueTier, app.queue->storage.sizeGiB);
    append(out.patches, relaxSpread(observed));
    keepOneCluster(app, observed, out);
    append(out.annotations, versionAnnotations(observed));
    out.commands = topology.settings;
    if (std::ssize(readyBrokers(observed)) == app.queue->replicas) {
        append(out.commands, topology.queues);
        append(out.commands, topology.copies);
        append(out.commands, featureFlagCommands(observed));
    }
    return out;
}

std::vector<PodRequest> polls(const ScalableApp& app, const Observed& observed) {
    constexpr std::chrono::seconds kBacklogEvery{10};  // workers that scale by it poll more often
    auto out = topologyPolls(app, observed);
    append(out, alarmPolls(app, observed));
    append(out, versionPolls(app, observed));
    append(out, backlogPolls(observed, kBacklogEvery, backlogDigest(app)));
    return out;
}

std::optional<Hop> hop(const HopEvidence& seen) {
    return hopByCondition(seen, kQueueTier, kQueueCondition);
}

bool wanted(const ScalableApp& app) {
    return app.queue.has_value();
}

std::vector<Binding> bindings(const ScalableApp& app) {
    return {{.type = kQueueTier,
             .secret = queueServiceName(app),
             .environment = {{"QUEUE_URL", "uri"}}}};
}

}  // namespace

std::string brokerName(const ScalableApp& app) {
    return app.name + "-rabbitmq";
}

std::string queueServiceName(const ScalableApp& app) {
    return app.name + "-queue";
}

std::string queueHost(const ScalableApp& app) {
    return queueServiceName(app) + "." + app.namespace_ + ".svc";
}

Tier queueTier() {
    return {
        .name = kQueueTier,
        .condition = kQueueCondition,
        .wanted = wanted,
        .intents = intents,
        .state = queueState,
        .hop = hop,
        .polls = polls,
        .bindings = bindings,
        .remedies = {{"QueueNotReplicated",
                      "move its messages, delete it, and let the operator declare it: kubectl -n "
                      "$NS exec $APP-rabbitmq-0 -- rabbitmqctl delete_queue NAME"},
                     {"PolicyOverridden",
                      "remove that policy: kubectl -n $NS exec $APP-rabbitmq-0 -- rabbitmqctl "
                      "clear_policy NAME"},
                     {"TooManyPolicies",
                      "remove those that are not needed: kubectl -n $NS exec $APP-rabbitmq-0 -- "
                      "rabbitmqctl clear_policy NAME"},
                     {"UnsupportedUpgrade", "set `queue.image` to the release that is named"},
                     {"LoginRefused",
                      "restore the Secret `scalableapp-key` in the operator's namespace, as it was "
                      "when the brokers were made"},
                     {"DiskAlarm", "empty the queues, or raise `queue.storage.sizeGiB`"},
                     {"MemoryAlarm", "empty the queues, or raise `queue.resources.limits.memory`"},
                     {"BrokersHaveData", "set `queue.replicas` to 3"}}};
}

}  // namespace plan
