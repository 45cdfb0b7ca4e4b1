// What is declared in the brokers: only what is missing, and nothing that would lose a message.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"
#include "plan/queue/brokers.h"
#include "plan/tier.h"

namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using base::Json;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::vector<std::string> orders(const plan::Plan& plan) {
    std::vector<std::string> out;
    for (const auto& order : plan.commands) {
        out.push_back(order.method + " " + order.path);
    }
    return out;
}

Json bodyOf(const plan::Plan& plan, const std::string& path) {
    for (const auto& order : plan.commands) {
        if (order.path == path) {
            return *base::parseJson(order.body);
        }
    }
    return nullptr;
}

// Merges `patch` into an answer.
void amend(plan::Observed& seen, const std::string& question, const char* patch) {
    Json said = *base::parseJson(seen.answers.at(question).body);
    said.merge_patch(*base::parseJson(patch));
    answer(seen, question, base::dumpJson(said));
}

plan::Observed seenDeclared(const api::ScalableApp& app, int ready = 3) {
    auto seen = seenWith(app, ready);
    declared(seen, app);
    return seen;
}

plan::Plan firstPlan(const api::ScalableApp& app, const char* version = "4.3.5") {
    auto seen = seenWith(app, 3);
    undeclared(seen, app);
    runs(seen, version);
    return plan::planApp(app, seen);
}

bool isReady(const plan::Plan& plan) {
    return condition(plan, "QueueReady")->status == "True";
}

constexpr const char* kOrders = "queue/queues/orders";
constexpr const char* kDead = "queue/queues/orders.dead";
constexpr const char* kPolicy = "/api/policies/%2F/orders";
constexpr const char* kDeadPolicy = "/api/policies/%2F/orders.dead";
constexpr const char* kFallback = "/api/policies/%2F/scalableapp%20defaults";

TEST(Topology, EachStepWaitsForTheOneBefore) {
    auto app = queued();
    EXPECT_THAT(orders(firstPlan(app)),
                ElementsAre(std::string("PUT ") + kFallback, std::string("PUT ") + kDeadPolicy,
                            std::string("PUT ") + kPolicy, "PUT /api/users/app"));
    auto step = [&](std::initializer_list<const char*> missing, int ready = 3) {
        auto seen = seenDeclared(app, ready);
        answer(seen, "queue/user", "[]");
        for (const char* queue : missing) {
            answer(seen, queue, "", 404);
        }
        auto plan = plan::planApp(app, seen);
        EXPECT_FALSE(isReady(plan));
        return orders(plan);
    };
    EXPECT_THAT(step({kOrders, kDead}, 2), IsEmpty()) << "a queue would have two copies only";
    EXPECT_THAT(step({kOrders, kDead}), ElementsAre("PUT /api/queues/%2F/orders.dead"));
    EXPECT_THAT(step({kOrders}), ElementsAre("PUT /api/queues/%2F/orders"));
    EXPECT_THAT(step({}), ElementsAre("PUT /api/permissions/%2F/app"));
}

TEST(Topology, OnlyTheUsersPasswordIsFilledIn) {
    auto app = queued(R"({"queues":[{"name":"a","brokerName":"${password:rabbitmq}"}]})");
    for (const auto& order : firstPlan(app).commands) {
        EXPECT_EQ(order.passwordAt, order.path == "/api/users/app" ? "/password" : "");
    }
}

TEST(Topology, ALimitIsChangedByItsPolicyAlone) {
    auto other = queued(R"({"queues":[{"name":"orders","maxLength":5,"messageTTLSeconds":60}]})");
    auto plan = plan::planApp(other, seenDeclared(queued()));
    ASSERT_EQ(plan.commands.size(), 1U);
    EXPECT_PRED2(base::sameJson, bodyOf(plan, kPolicy), *base::parseJson(R"({
        "pattern":"^orders$","apply-to":"queues","priority":0,"definition":{
        "dead-letter-exchange":"","dead-letter-routing-key":"orders.dead",
        "dead-letter-strategy":"at-least-once","overflow":"reject-publish","max-length":5,
        "delivery-limit":20,"message-ttl":60000,"consumer-disconnected-timeout":5000}})"));
}

TEST(Topology, AQueueHasNoLengthLimitUnlessTheSpecSetsOne) {
    const auto limited = queued(R"({"queues":[{"name":"orders","maxLength":100000}]})");
    const auto plan = plan::planApp(queued(), seenDeclared(limited));
    ASSERT_EQ(plan.commands.size(), 1U);
    const Json definition = bodyOf(plan, kPolicy)["definition"];
    EXPECT_FALSE(definition.contains("max-length")) << definition;
    EXPECT_EQ(definition["overflow"], "reject-publish") << "dead letters need it to be safe";
}

TEST(Topology, AQueueThatMissedItsPolicyIsNotReadyAndGetsItAgain) {
    auto app = queued(R"({"queues":[{"name":"orders","deliveryLimit":1}]})");
    for (const char* missed : {R"({"delivery_limit":20})", R"({"policy":null})",
                               R"({"effective_policy_definition":{"max-length":7}})"}) {
        auto seen = seenDeclared(app);
        amend(seen, kOrders, missed);
        auto plan = plan::planApp(app, seen);
        EXPECT_FALSE(isReady(plan)) << missed;
        Json again = bodyOf(plan, kPolicy);
        EXPECT_EQ(again["pattern"], "(^orders$)") << "RabbitMQ ignores a policy that is unchanged";

        Json policies = *base::parseJson(seen.answers["queue/policies"].body);
        policies[1].update(again);
        answer(seen, "queue/policies", base::dumpJson(policies));
        EXPECT_EQ(bodyOf(plan::planApp(app, seen), kPolicy)["pattern"], "^orders$");
        seen.answers[kOrders] = seenDeclared(app).answers[kOrders];
        EXPECT_TRUE(isReady(plan::planApp(app, seen)));
    }
}

TEST(Topology, AStricterLimitOfTheQueuesOwnIsAccepted) {
    auto seen = seenDeclared(queued());
    amend(seen, kOrders, R"({"delivery_limit":3,"arguments":{"x-delivery-limit":3}})");
    EXPECT_TRUE(isReady(plan::planApp(queued(), seen)));
}

TEST(Topology, QueuesThatReportedTheirLimitsOnceNeedNotAgainForANewRelease) {
    auto app = queued();
    auto seen = seenDeclared(app);
    auto silent = seen;
    silent.answers.erase(kOrders);
    EXPECT_FALSE(isReady(plan::planApp(app, silent)));

    auto keep = [&](const plan::Observed& from) {
        for (const auto& intent : plan::planApp(app, from).intents) {
            if (base::textAt(intent.object, "/metadata/name") == "shop-queue") {
                *find(silent, "Service", "shop-queue") = intent.object;
            }
        }
    };
    keep(seen);
    app.generation = 2;
    EXPECT_TRUE(isReady(plan::planApp(app, silent)));

    auto deleted = silent;
    answer(deleted, kOrders, "", 404);
    keep(deleted);
    EXPECT_FALSE(isReady(plan::planApp(app, silent))) << "it is a new queue";
}

TEST(Topology, DeadLettersAndProgramsQueuesHaveNoDeliveryLimit) {
    for (const char* path : {kDeadPolicy, kFallback}) {
        EXPECT_EQ(bodyOf(firstPlan(queued(), "4.0.9"), path)["definition"],
                  Json({{"delivery-limit", -1}}));
        EXPECT_TRUE(bodyOf(firstPlan(queued(), "3.13.7"), path).is_null());
    }
    auto seen = seenDeclared(queued());
    amend(seen, kDead, R"({"delivery_limit":20})");
    EXPECT_FALSE(isReady(plan::planApp(queued(), seen)));
}

TEST(Topology, TheConsumerTimeoutFollowsTheLongestJob) {
    auto working = [](int seconds, const char* queue = "{}") {
        return queued(queue, R"({"workers":[{"name":"w","queue":"orders","maxProcessingSeconds":)" +
                                 std::to_string(seconds) + "}]}");
    };
    auto timeout = [](const plan::Plan& plan) {
        return base::intAt(bodyOf(plan, kPolicy), "/definition/consumer-timeout");
    };
    EXPECT_EQ(timeout(firstPlan(working(3600))), 7200000);
    EXPECT_EQ(timeout(firstPlan(working(60))), std::nullopt);
    EXPECT_EQ(timeout(firstPlan(working(3600), "3.10.8")), std::nullopt);

    auto told = [](const api::ScalableApp& app) {
        auto seen = seenWith(app, 3);
        runs(seen, "3.10.8");
        return condition(plan::planApp(app, seen), "QueueReady")->message;
    };
    EXPECT_THAT(told(working(3600)),
                HasSubstr("`consumer_timeout` in `queue.parameters` to 7200000"));
    EXPECT_THAT(
        told(working(3600, R"({"parameters":[{"name":"consumer_timeout","value":"7200000"}]})")),
        testing::Not(HasSubstr("consumer_timeout")));
}

TEST(Topology, ABrokerNameStaysText) {
    auto app = queued(R"({"queues":[{"name":"orders","brokerName":"Team/a.b+c"}]})");
    const Json policy = bodyOf(firstPlan(app), "/api/policies/%2F/Team%2Fa.b%2Bc");
    EXPECT_EQ(base::textAt(policy, "/pattern"), R"(^Team\/a\.b\+c$)");
    EXPECT_EQ(base::textAt(policy, "/definition/dead-letter-routing-key"), "Team/a.b+c.dead");
    auto seen = seenDeclared(app);
    leads(seen, 1, "Team/a.b+c");
    EXPECT_EQ(base::textAt(plan::planApp(app, seen).status, "/queue/primary"), "shop-rabbitmq-1");
}

TEST(Topology, QueuesAreLedByDifferentBrokers) {
    auto app = queued(R"({"queues":[{"name":"a"},{"name":"b"},{"name":"c"}]})");
    auto seen = seenDeclared(app);
    for (const char* queue : {"a", "b", "c"}) {
        answer(seen, std::string("queue/queues/") + queue, "", 404);
    }
    std::vector<std::string> leaders;
    for (const auto& order : plan::planApp(app, seen).commands) {
        leaders.push_back(order.address);
    }
    EXPECT_THAT(leaders, ElementsAre("10.0.0.0", "10.0.0.1", "10.0.0.2"));
}

TEST(Topology, AQueueThatLacksABrokerGetsIt) {
    auto seen = seenDeclared(queued());
    amend(seen, kOrders, R"({"members":["rabbit@shop-rabbitmq-0","rabbit@shop-rabbitmq-2"]})");
    auto plan = plan::planApp(queued(), seen);
    EXPECT_EQ(bodyOf(plan, "/api/queues/quorum/%2F/orders/replicas/add"),
              Json({{"node", "rabbit@shop-rabbitmq-1"}}));
    EXPECT_TRUE(isReady(plan));
}

TEST(Topology, AnAnswerThatIsNoneOrdersNothing) {
    for (const char* said : {"[{\"na", ""}) {
        auto seen = seenWith(queued(), 3);
        undeclared(seen, queued());
        answer(seen, "queue/policies", said);
        EXPECT_THAT(plan::planApp(queued(), seen).commands, IsEmpty());
    }
}

TEST(Topology, AListOfPoliciesThatIsTooLongIsNamed) {
    auto seen = seenDeclared(queued());
    seen.answers["queue/policies"].tooLong = true;
    EXPECT_EQ(condition(plan::planApp(queued(), seen), "QueueReady")->reason, "TooManyPolicies");
}

TEST(Topology, AnotherPolicyIsNamedWhenItDropsTheDeadLetters) {
    auto seen = seenDeclared(queued());
    amend(seen, kOrders, R"({"policy":"mine"})");
    EXPECT_TRUE(isReady(plan::planApp(queued(), seen)));
    amend(seen, kOrders, R"({"effective_policy_definition":{"dead-letter-exchange":null}})");
    auto plan = plan::planApp(queued(), seen);
    EXPECT_EQ(condition(plan, "QueueReady")->reason, "PolicyOverridden");
    EXPECT_THAT(condition(plan, "Ready")->message, HasSubstr("the policy `mine`"));
}

TEST(Topology, OnceDeclaredAReconcileReusesThePollersAnswers) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    auto policies = [&] { return plan::pollsOf(app, seen).at(0); };
    ASSERT_EQ(policies().id, "queue/policies");
    EXPECT_FALSE(policies().reusable) << "not declared yet";
    EXPECT_LE(plan::planApp(app, seen).requeueAfter.value_or(1h), 30s) << "to try another broker";
    declared(seen, app);
    leads(seen, 0, "orders");
    remember(app, plan::planApp(app, seen));
    EXPECT_TRUE(policies().reusable);
    EXPECT_EQ(policies().every, 30s);
    ++app.generation;
    EXPECT_FALSE(policies().reusable);
}

TEST(Topology, AQueueThatOneBrokerKeepsAloneIsToldWithTheRemedy) {
    auto app = queued();
    auto seen = seenDeclared(app);
    amend(seen, kOrders, R"({"type":"classic"})");
    auto plan = plan::planApp(app, seen);
    EXPECT_EQ(condition(plan, "QueueReady")->reason, "QueueNotReplicated");
    EXPECT_THAT(condition(plan, "Ready")->message,
                HasSubstr("queue: QueueNotReplicated \"orders\""));
    EXPECT_EQ(condition(plan, "Stalled")->status, "True");
}

TEST(Topology, ARefusedLogInIsToldWithTheRemedy) {
    auto app = queued();
    auto seen = seenWith(app, 3);
    answer(seen, "queue/policies", R"({"error":"not_authorised"})", 401);
    EXPECT_THAT(condition(plan::planApp(app, seen), "Ready")->message,
                HasSubstr("restore the Secret `scalableapp-key`"));
}

}  // namespace
