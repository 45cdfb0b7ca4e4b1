// An operator upgrade restarts no server; a change of its pods' spec and `restart --tier` do.
#include "plan/stateful/kept_template.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/plan.h"

namespace {

using base::Json;
using testing::HasSubstr;

constexpr const char* kServer = "/spec/template/spec/containers/0";

Json withSpec(const std::string& patch) {
    auto spec = *base::parseJson(R"({"web":{"image":"shop:1"},"database":{"replicas":0},
        "cache":{"highlyAvailable":false},"queue":{"queues":[{"name":"orders"}]}})");
    spec.merge_patch(*base::parseJson(patch));
    return {{"apiVersion", api::kApiVersion},
            {"kind", api::kKind},
            {"metadata", {{"name", "shop"}, {"namespace", "ns"}, {"uid", "app-uid"}}},
            {"spec", spec}};
}

class KeptTemplate : public testing::TestWithParam<const char*> {
  protected:
    // The tier's StatefulSet as an operator made it whose template had one more variable.
    KeptTemplate() {
        running_ = setIn(planOf("{}"));
        running_[Json::json_pointer(kServer)]["env"].push_back({{"name", "OLD"}, {"value", "1"}});
        running_["metadata"]["annotations"]["scalableapp.dev/template-hash"] = "of the old one";
    }

    plan::Plan planOf(const std::string& patch) const {
        plan::Observed seen{.children = {}, .now = {}};
        if (!running_.is_null()) {
            seen.children.push_back(running_);
            seen.children.back()["status"]["readyReplicas"] = 1;
        }
        return plan::planApp(*api::parseScalableApp(withSpec(patch)), seen);
    }

    static Json setIn(const plan::Plan& plan) {
        for (const auto& [object] : plan.intents) {
            if (object["kind"] == "StatefulSet" &&
                object["metadata"]["labels"]["scalableapp.dev/tier"] == GetParam()) {
                return object;
            }
        }
        ADD_FAILURE() << "no StatefulSet";
        return Json::object();
    }

    static std::string pendingIn(const plan::Plan& plan) {
        for (const auto& condition : plan.status["conditions"]) {
            if (condition["type"] == "RestartPending" && condition["status"] == "True") {
                return condition["message"];
            }
        }
        return "";
    }

    bool keeps(const std::string& patch) const {
        return setIn(planOf(patch))["spec"]["template"] == running_["spec"]["template"];
    }

    static std::string inTier(const std::string& fields) {
        return std::string("{\"") + GetParam() + "\":" + fields + "}";
    }

    Json running_;
};

TEST_P(KeptTemplate, StaysAtAnUpgradeAndTheStatusNamesTheCommand) {
    EXPECT_TRUE(keeps("{}"));
    EXPECT_THAT(
        pendingIn(planOf("{}")),
        HasSubstr(std::string("kubectl scalableapp restart shop -n ns --tier ") + GetParam()));
    running_ = setIn(planOf("{}"));
    EXPECT_EQ(setIn(planOf("{}")), running_) << "the second pass writes nothing";
}

TEST_P(KeptTemplate, StaysWhenAnotherTierChanges) {
    EXPECT_TRUE(keeps(R"({"web":{"image":"shop:2"}})"));
}

TEST_P(KeptTemplate, GoesWithAChangeOfThePods) {
    const auto patch = inTier(R"({"overrides":{"nodeSelector":{"disk":"fast"}}})");
    EXPECT_FALSE(keeps(patch));
    EXPECT_EQ(pendingIn(planOf(patch)), "");
}

TEST_P(KeptTemplate, GoesOnRequestAndOnlyOnceForEach) {
    auto request = [&](const char* time) {
        running_["metadata"]["annotations"][plan::kRestartRequested] = time;
    };
    request("2026-01-01T00:00:00Z");
    EXPECT_FALSE(keeps("{}"));
    EXPECT_EQ(pendingIn(planOf("{}")), "");
    running_ = setIn(planOf("{}"));
    request("2026-01-01T00:00:00Z");
    EXPECT_TRUE(keeps("{}"));
    request("2026-01-02T00:00:00Z");
    EXPECT_FALSE(keeps("{}"));
}

INSTANTIATE_TEST_SUITE_P(Tiers, KeptTemplate, testing::Values("database", "cache", "queue"),
                         [](const auto& tier) { return tier.param; });

}  // namespace
