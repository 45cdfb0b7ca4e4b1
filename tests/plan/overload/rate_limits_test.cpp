// A rate limit that an earlier one shadows is a warning. tests/plan/http tries the limits in HAProxy.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace rate_limits_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::vector<std::string> warningsFor(const std::string& limits) {
    const auto shop = plan_test::app(R"({"image":"shop:1"})",
                                     R"({"resilience":{"rateLimits":[)" + limits + "]}}");
    const auto planned = plan::planApp(shop, plan_test::seenAfter(shop));
    std::vector<std::string> out;
    for (const auto& warning : base::arrayAt(planned.status, "/warnings")) {
        if (base::textAt(warning, "/reason") == "RateLimitShadowed") {
            out.push_back(base::textAt(warning, "/message"));
        }
    }
    return out;
}

TEST(ShadowedRateLimit, NeverApplies) {
    for (
        const char* limits :
        {R"({"path":"/","requests":1000},{"path":"/login","methods":["POST"],"requests":5})",
         R"({"path":"/LOG","requests":1},{"path":"/login","requests":5})",
         R"({"path":"/login","methods":["GET"],"requests":9},{"path":"/login","methods":["HEAD"],"requests":5})"}) {
        EXPECT_THAT(warningsFor(limits),
                    ElementsAre(HasSubstr("`resilience.rateLimits[1]` (/login) never applies, "
                                          "because `resilience.rateLimits[0]`")))
            << limits;
    }
    EXPECT_THAT(
        warningsFor(
            R"({"path":"/a","methods":["PUT"],"requests":1},{"path":"/a","methods":["POST"],"requests":1},
                               {"path":"/a","methods":["PUT","POST"],"requests":5})"),
        ElementsAre(HasSubstr("[2]` (/a) never applies")));
}

TEST(ShadowedRateLimit, LosesAMethodToAHigherOne) {
    EXPECT_THAT(
        warningsFor(
            R"({"path":"/","methods":["POST"],"requests":1000},{"path":"/login","requests":5})"),
        ElementsAre(HasSubstr("(/login) does not apply to POST")));
}

TEST(ShadowedRateLimit, AnExceptionBeforeTheRuleIsNone) {
    for (
        const char* limits :
        {R"({"path":"/login","requests":5},{"path":"/","requests":1000})",
         R"({"path":"/api/search","requests":1000},{"path":"/api","requests":5})",
         R"({"path":"/login","methods":["GET"],"requests":1000},{"path":"/login","requests":5})",
         R"({"path":"/","methods":["DELETE"],"requests":1},{"path":"/login","requests":5})",
         R"({"path":"/","methods":["GET"],"requests":1000},{"path":"/login","methods":["POST"],"requests":5})"}) {
        EXPECT_THAT(warningsFor(limits), IsEmpty()) << limits;
    }
}

}  // namespace
}  // namespace rate_limits_test
