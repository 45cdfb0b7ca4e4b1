// Which request the probe sends next when its load is journeys, and what it takes from responses.
#include "chaos/probe/journeys.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/json.h"

namespace journeys_test {
namespace {

using namespace std::chrono_literals;
using chaos::probe::Journeys;
using chaos::probe::Outcome;
using chaos::probe::Reply;
using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kAccount = R"({"name": "account", "steps": [{"name": "show", "path": "/me"}],
                                    "login": [{"name": "login", "method": "POST", "path": "/login"}]})";

api::ChaosJourney journeyOf(const std::string& json) {
    return api::parseChaosJourney(base::parseJson(json).value()).value();
}

class JourneyLoad : public testing::Test {
  protected:
    void use(const std::vector<std::string>& all) {
        std::vector<chaos::probe::Script> scripts;
        scripts.reserve(all.size());
        for (const auto& json : all) {
            scripts.push_back({journeyOf(json), {{"secret.password", "a&b \"c\"\n"}}});
        }
        journeys_ = std::make_unique<Journeys>(scripts, chaos::probe::Headers{{"Host", "shop"}},
                                               "u", recorder_);
    }
    std::optional<Journeys::Call> tick() {
        now_ += 100ms;
        recorder_.sent(now_);
        journeys_->due(now_);
        return next();
    }
    std::optional<Journeys::Call> next() { return journeys_->next(now_); }
    Outcome answer(const Journeys::Call& call, const Reply& reply = {}) {
        const auto outcome = journeys_->finished(call, reply, base::WallTime(500'000h));
        recorder_.finished(call.intended, outcome, 1ms);
        return outcome;
    }
    std::vector<std::string> pathsOf(int requests) {
        std::vector<std::string> out;
        for (int i = 0; i < requests; ++i) {
            const auto call = tick().value();
            out.push_back(call.request.path);
            answer(call);
        }
        return out;
    }
    std::string tallyOf(const std::string& name) {
        recorder_.finish({});
        return std::to_string(tallies_[name].failed) + "/" + std::to_string(tallies_[name].count);
    }

  private:
    std::map<std::string, chaos::probe::Tally> tallies_;
    chaos::probe::Recorder recorder_{[this](const chaos::probe::Second& second) {
        for (const auto& [name, tally] : second.tallies) {
            tallies_[name].count += tally.count;
            tallies_[name].failed += tally.failed;
        }
    }};
    std::unique_ptr<Journeys> journeys_;
    Journeys::Micros now_{0};
};

TEST_F(JourneyLoad, BeginsThemByWeightAndFinishesOneBeforeTheNext) {
    use({R"({"name": "a", "weight": 2, "steps": [{"name": "a", "path": "/a"}]})",
         R"({"name": "b", "steps": [{"name": "x", "path": "/b1"}, {"name": "y", "path": "/b2/{{unique}}"}]})"});
    EXPECT_THAT(pathsOf(8), ElementsAre("/a", "/b1", "/b2/u2", "/a", "/a", "/b1", "/b2/u5", "/a"));
    EXPECT_EQ(tallyOf("a") + " " + tallyOf("b") + " " + tallyOf("b/y"), "0/4 0/2 0/2");
}

TEST_F(JourneyLoad, LogsInAgainOnlyWhenTheSessionIsGone) {
    use({kAccount});
    EXPECT_THAT(pathsOf(3), ElementsAre("/login", "/me", "/me"));
    answer(tick().value(), {.outcome = Outcome::Status5xx, .status = 500});
    EXPECT_THAT(pathsOf(1), ElementsAre("/me"));
    answer(tick().value(), {.outcome = Outcome::Unexpected, .status = 302});
    EXPECT_THAT(pathsOf(2), ElementsAre("/login", "/me"));
    EXPECT_EQ(tallyOf("account"), "2/6");
}

TEST_F(JourneyLoad, ASlowApplicationGetsOneLoginAtATimeAndEveryRequest) {
    use({kAccount});
    pathsOf(2);
    int logins = 0;
    for (int i = 0; i < 100; ++i) {
        logins += tick().value().request.path == "/login" ? 1 : 0;
    }
    EXPECT_EQ(logins, 1);
}

TEST_F(JourneyLoad, RequestsThatWaitForAHungLoginFailAndTheNextLoginHasItsWholeTimeout) {
    use({kAccount});
    const auto hung = tick().value();
    for (int i = 0; i < 25; ++i) {
        EXPECT_FALSE(tick());
    }
    answer(hung, {.outcome = Outcome::Timeout});
    auto call = next();
    EXPECT_EQ(call.value().intended, 2600ms);
    for (; call; call = next()) {
        answer(*call);
    }
    EXPECT_EQ(tallyOf("account"), "6/25");
}

TEST_F(JourneyLoad, TakesValuesFromResponsesAndEscapesThemForTheirPlace) {
    use({R"({"name": "j", "steps": [
        {"name": "a", "path": "/", "capture": [{"name": "id", "jsonPointer": "/order/id"},
            {"name": "text", "after": "name=", "until": ";"}, {"name": "c", "cookie": "csrf"},
            {"name": "h", "header": "X-Next"}]},
        {"name": "b", "method": "POST", "path": "/{{id}}/{{text}}?{{h}}", "body": "{{c}}={{secret.password}}",
         "headers": [{"name": "X-Key", "value": "{{secret.password}}"}]},
        {"name": "c", "method": "PUT", "path": "/", "body": "{\"a\": {\"p\": \"{{secret.password}}\"}}"}]})"});
    answer(tick().value(), {.headers = {{"set-cookie", "csrf=t1; Path=/; Secure"}, {"x-next", "n"}},
                            .body = R"({"order": {"id": 7}, "x": "name=a/b c;"})"});
    const auto form = tick().value();
    EXPECT_EQ(form.request.path, "/7/a%2Fb%20c?n");
    EXPECT_EQ(form.request.exchange.body, "t1=a%26b%20%22c%22%0A");
    EXPECT_EQ(form.request.headers.at("x-key"), "a&b \"c\"\\n");
    EXPECT_EQ(form.request.headers.at("cookie"), "csrf=t1");
    answer(form);
    const auto json = tick().value();
    EXPECT_EQ(json.request.exchange.body, R"({"a": {"p": "a&b \"c\"\n"}})");
    EXPECT_EQ(json.request.headers.at("content-type"), "application/json");
    answer(json);
    const auto again = tick().value();
    EXPECT_FALSE(again.request.headers.contains("cookie"))
        << "without a login, each is a new visitor";
    EXPECT_EQ(answer(again, {.body = "{}"}), Outcome::Unexpected);
    EXPECT_EQ(tallyOf("j/a"), "1/2");
}

TEST(JourneyCookies, AreDeletedAsInABrowser) {
    const base::WallTime now(500'000h);
    for (const char* deletion : {"a=; Max-Age=0", "a=x; expires=Thu, 01 Jan 1970 00:00:00 GMT",
                                 "a=x; Expires=Thu, 01-Jan-1970 00:00:01 GMT"}) {
        chaos::probe::CookieJar jar;
        jar.set("a=1", now);
        jar.set("b=2==; Max-Age=60; Expires=Thu, 01 Jan 1970 00:00:00 GMT", now);
        jar.set(deletion, now);
        EXPECT_EQ(jar.header(), "b=2==") << deletion;
    }
}

TEST(JourneyCheck, NamesTheStepAndTheRemedy) {
    for (
        const auto& [rest, remedy] : std::vector<std::pair<std::string, std::string>>{
            {R"("steps": [{"name": "a", "path": "/{{secret.k}}"}], "secretName": "s")",
             "access logs"},
            {R"("steps": [{"name": "a", "path": "/", "expectBody": "{{secret.k}}"}])",
             "secretName"},
            {R"("steps": [{"name": "a", "path": "/"}, {"name": "a", "path": "/"}])", "rename one"},
            {R"("steps": [{"name": "a", "path": "/{{x}}", "capture": [{"name": "x", "header": "X"}]}])",
             "earlier step"}}) {
        const auto usable = api::checkJourney(journeyOf(R"({"name": "j", )" + rest + "}"));
        ASSERT_FALSE(usable) << rest;
        EXPECT_THAT(usable.error().message, HasSubstr(remedy));
    }
}

}  // namespace
}  // namespace journeys_test
