#include "plan/queue/brokers.h"

#include "plan/objects.h"
#include "plan/queue/policies.h"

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
        out["metadata"]["annotations"]["scalableapp.dev/queue-version"] = "4.3";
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

void declared(plan::Observed& seen, const api::ScalableApp& app, const plan::Series& series) {
    Json policies = Json::array({plan::fallbackPolicy(series)});
    policies.back()["name"] = plan::kFallbackPolicy;
    for (const auto& pair : plan::wantedQueues(app, series)) {
        for (const auto& [name, policy] : {pair.queue, pair.deadLetters}) {
            policies.push_back(policy);
            policies.back()["name"] = name;
            const Json& limit = policy["definition"]["delivery-limit"];
            answer(seen, "queue/queues/" + name,
                   base::dumpJson({{"type", "quorum"},
                                   {"policy", name},
                                   {"effective_policy_definition", policy["definition"]},
                                   {"delivery_limit", limit == -1 ? Json("unlimited") : limit}}));
        }
    }
    answer(seen, "queue/policies", base::dumpJson(policies));
    answer(seen, "queue/user", R"([{"vhost":"/","configure":".*","write":".*","read":".*"}])");
}

void undeclared(plan::Observed& seen, const api::ScalableApp& app) {
    declared(seen, app);
    for (auto& [question, said] : seen.answers) {
        if (question.starts_with("queue/queues/") || question == "queue/user") {
            said = {.status = 404, .body = R"({"error":"Object Not Found"})"};
        }
    }
    answer(seen, "queue/policies", "[]");
}

void runs(plan::Observed& seen, const std::string& version) {
    for (int i = 0; i < 3; ++i) {
        answer(seen, "queue/version/" + nameOf(i), base::dumpJson({{"rabbitmq_version", version}}));
    }
}

}  // namespace plan_test
