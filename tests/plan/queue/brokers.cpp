#include "plan/queue/brokers.h"

#include "plan/objects.h"

namespace plan_test {
namespace {

using base::Json;

Json metadata(const std::string& name) {
    return {{"name", name},
            {"namespace", "ns"},
            {"uid", name + "-uid"},
            {"labels", {{"scalableapp.dev/app", "shop"}, {"scalableapp.dev/tier", "queue"}}}};
}

std::string nameOf(int number) {
    return "shop-rabbitmq-" + std::to_string(number);
}

}  // namespace

api::ScalableApp queued(const std::string& more, const std::string& spec) {
    Json queue = *base::parseJson(more);
    if (!queue.contains("queues")) {
        queue["queues"] = Json::array({{{"name", "orders"}}});
    }
    Json all = *base::parseJson(spec);
    all["queue"] = queue;
    return app(R"({"image":"shop:1"})", base::dumpJson(all));
}

Json broker(int number, bool ready) {
    Json out{{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", metadata(nameOf(number))}};
    out["metadata"]["ownerReferences"] = Json::array(
        {{{"kind", "StatefulSet"}, {"uid", "shop-rabbitmq-uid"}, {"controller", true}}});
    out["status"] = {
        {"phase", "Running"},
        {"podIP", "10.0.0." + std::to_string(number)},
        {"conditions", Json::array({{{"type", "Ready"}, {"status", ready ? "True" : "False"}}})}};
    return out;
}

Json claimOf(int number, bool member) {
    Json out{{"apiVersion", "v1"},
             {"kind", "PersistentVolumeClaim"},
             {"metadata", metadata("data-" + nameOf(number))}};
    if (member) {
        out["metadata"]["annotations"]["scalableapp.dev/queue-member"] = "true";
    }
    return out;
}

plan::Observed seenWith(const api::ScalableApp& app, int ready) {
    plan::Observed seen{.children = {}, .now = clockStart()};
    for (auto& intent : plan::planApp(app, seen).intents) {
        Json object = intent.object;
        object["metadata"]["uid"] = base::textAt(object, "/metadata/name") + "-uid";
        if (object["kind"] == "StatefulSet") {
            auto replicas = object["spec"]["replicas"];
            object["status"] = {
                {"replicas", replicas}, {"updatedReplicas", replicas}, {"readyReplicas", ready}};
        }
        seen.children.push_back(std::move(object));
    }
    for (int i = 0; i < app.queue->replicas; ++i) {
        seen.children.push_back(broker(i, i < ready));
        seen.children.push_back(claimOf(i, i < ready));
    }
    return seen;
}

void answer(plan::Observed& seen, const std::string& question, const std::string& body,
            int status) {
    seen.answers[question] = {.status = status, .body = body};
}

void leads(plan::Observed& seen, int number, const std::string& queue) {
    answer(seen, "queue/backlog/" + nameOf(number),
           "rabbitmq_detailed_queue_messages{vhost=\"/\",queue=\"" + queue + "\"} 0\n");
}

std::string definitions(const api::ScalableApp& app) {
    Json queues = Json::array();
    Json policies = Json::array();
    for (const auto& queue : app.queue->queues) {
        Json quorum{{"x-queue-type", "quorum"}};
        for (const auto& name : {queue.name, queue.name + ".dead"}) {
            queues.push_back({{"name", name}, {"vhost", "/"}, {"arguments", quorum}});
        }
        Json limits{{"dead-letter-exchange", ""},
                    {"dead-letter-routing-key", queue.name + ".dead"},
                    {"dead-letter-strategy", "at-least-once"},
                    {"delivery-limit", queue.deliveryLimit},
                    {"max-length", queue.maxLength},
                    {"overflow", "reject-publish"}};
        policies.push_back({{"vhost", "/"},
                            {"name", queue.name},
                            {"pattern", "^" + queue.name + "$"},
                            {"apply-to", "queues"},
                            {"definition", limits},
                            {"priority", 0}});
    }
    Json rights{
        {"user", "app"}, {"vhost", "/"}, {"configure", ".*"}, {"write", ".*"}, {"read", ".*"}};
    return base::dumpJson({{"users", Json::array({{{"name", "operator"}}, {{"name", "app"}}})},
                           {"permissions", Json::array({rights})},
                           {"policies", policies},
                           {"queues", queues}});
}

}  // namespace plan_test
