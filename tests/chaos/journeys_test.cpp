// Which request the probe sends next when its load is journeys, and what it takes from responses.
#include "chaos/probe/journeys.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <deque>

#include "base/json.h"
#include "chaos/probe/entities.h"
#include "chaos/probe/redirects.h"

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

Reply redirectTo(const char* location) {
    return {.status = 302, .headers = {{"location", location}}};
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
    std::optional<Outcome> answer(const Journeys::Call& call, const Reply& reply = {}) {
        const auto outcome = journeys_->finished(call, reply, now_, base::WallTime(500'000h));
        if (outcome) {
            recorder_.finished(call.intended, *outcome, 1ms);
        }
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

TEST_F(JourneyLoad, SharesTheSessionWhenTheSiteLimitsLogins) {
    use({kAccount});
    EXPECT_THAT(pathsOf(2), ElementsAre("/login", "/me"));
    const auto slow = tick().value();
    const auto further = tick().value();
    ASSERT_EQ(further.request.path, "/login");
    EXPECT_EQ(answer(further, {.outcome = Outcome::Status4xx, .status = 429}), std::nullopt);
    const auto again = next().value();
    EXPECT_EQ(again.intended, further.intended);
    EXPECT_EQ(again.request.path, "/me");
    answer(again);
    EXPECT_THAT(pathsOf(2), ElementsAre("/me", "/me"));
    // Without any session, a rejected login is a failure.
    answer(slow, {.outcome = Outcome::Status4xx, .status = 401});
    EXPECT_EQ(answer(tick().value(), {.outcome = Outcome::Status4xx, .status = 429}),
              Outcome::Status4xx);
    EXPECT_EQ(tallyOf("account") + " " + tallyOf("account:rejectedLogins") + " " +
                  tallyOf(":lostSessions"),
              "2/6 0/1 0/1");
}

TEST(ClosingCheckInALoad, IsRefusedWithTheRemedy) {
    const auto problem = [](const std::string& step, bool closing = true, int checks = 1) {
        auto check = journeyOf(R"({"name": "books", "steps": [{"name": "sum", )" + step + "}]}");
        check.closingCheck = closing;
        const auto usable = api::checkJourneys({journeyOf(kAccount)},
                                               std::vector(static_cast<size_t>(checks), check));
        return usable ? "" : usable.error().message;
    };
    const std::string counts = R"("path": "/", "expectBody": "n={{succeeded.account}};")";
    EXPECT_EQ(problem(counts), "");
    EXPECT_THAT(problem(counts, false), HasSubstr("of a closing check"));
    EXPECT_THAT(problem(counts, true, 2), HasSubstr("join their steps"));
    EXPECT_THAT(problem(R"("path": "/", "expectBody": "{{succeeded.order}}")"),
                HasSubstr("no journey \"order\""));
    EXPECT_THAT(problem(R"("path": "/{{succeeded.account}}")"),
                HasSubstr("only stand in `expectBody`"));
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

TEST_F(JourneyLoad, ReplacesASessionAfterARejectionButNotAfterAnOverload) {
    use({kAccount});
    pathsOf(2);
    for (const unsigned status : {400U, 401U, 403U, 419U, 422U}) {
        answer(tick().value(), {.outcome = Outcome::Status4xx, .status = status});
        EXPECT_THAT(pathsOf(2), ElementsAre("/login", "/me")) << status;
    }
    answer(tick().value(), {.outcome = Outcome::Unexpected, .status = 200});
    EXPECT_THAT(pathsOf(2), ElementsAre("/login", "/me"));
    for (const auto& reply : {Reply{Outcome::Status4xx, 429}, Reply{Outcome::Timeout, 200},
                              Reply{Outcome::Fallback, 200}, Reply{Outcome::Broken, 0}}) {
        answer(tick().value(), reply);
        EXPECT_THAT(pathsOf(1), ElementsAre("/me"));
    }
}

TEST_F(JourneyLoad, NoSessionServesTwoJourneysWhenTheSiteSlowsDown) {
    use({kAccount});
    std::multimap<int, Journeys::Call> answersAt;
    std::set<std::string> busy;
    int logins = 0;
    const auto sessionOf = [](const Journeys::Call& call) {
        return call.request.path == "/me" ? call.request.headers.at("cookie") : "";
    };
    for (int step = 0; step < 300 || !answersAt.empty(); ++step) {
        for (auto one = answersAt.begin(); one != answersAt.end() && one->first <= step;
             one = answersAt.erase(one)) {
            Reply reply;
            if (busy.erase(sessionOf(one->second)) == 0) {
                reply.headers = {{"set-cookie", "session=" + std::to_string(++logins)}};
            }
            answer(one->second, reply);
        }
        for (auto call = step < 300 ? tick() : next(); call; call = next()) {
            const bool isLogin = call->request.path == "/login";
            EXPECT_TRUE(isLogin || busy.insert(sessionOf(*call)).second) << step;
            answersAt.emplace(step + (step < 100 ? 1 : 18) + (isLogin ? 1 : 0), *call);
        }
    }
    EXPECT_LT(logins, 36) << "18 requests are unanswered at a time";
    EXPECT_EQ(tallyOf("account"), "0/" + std::to_string(300 - logins));
}

TEST_F(JourneyLoad, RequestsThatWaitedForTheFirstLoginCauseNoBurstOfLogins) {
    use({kAccount});
    const auto first = tick().value();
    for (int i = 0; i < 15; ++i) {
        EXPECT_FALSE(tick());
    }
    answer(first);
    EXPECT_EQ(next().value().request.path, "/me");
    EXPECT_EQ(next().value().request.path, "/login");
    EXPECT_FALSE(next());
}

// The site has two CPUs, and a password hash takes one of them for a second, as Django's can.
TEST_F(JourneyLoad, LoginsDoNotTurnAShortStallIntoTimeouts) {
    use({R"({"name": "account", "timeoutSeconds": 5, "steps": [{"name": "show", "path": "/me"}],
             "login": [{"name": "login", "method": "POST", "path": "/login"}]})"});
    std::deque<Journeys::Call> queued;
    std::multimap<int, Journeys::Call> hashedAt;
    int logins = 0;
    const auto answerAt = [&](int step, const Journeys::Call& call) {
        const bool late = (step + 1) * 100ms > call.intended + call.timeout;
        answer(call, {.outcome = late ? Outcome::Timeout : Outcome::Ok});
    };
    for (int step = 0; step < 400; ++step) {
        for (auto call = tick(); call; call = next()) {
            queued.push_back(*call);
        }
        const bool stalls = step >= 100 && step < 120;  // as in a failover
        for (; !hashedAt.empty() && hashedAt.begin()->first <= step;
             hashedAt.erase(hashedAt.begin())) {
            answerAt(step, hashedAt.begin()->second);
        }
        for (; !stalls && !queued.empty() && hashedAt.size() < 2; queued.pop_front()) {
            if (queued.front().request.path == "/login") {
                hashedAt.emplace(step + 10, queued.front());
                ++logins;
            } else {
                answerAt(step, queued.front());
            }
        }
    }
    EXPECT_THAT(tallyOf("account"), testing::StartsWith("0/"));
    EXPECT_LT(logins, 16);
}

TEST_F(JourneyLoad, ARequestBehindALoginCausesNoFurtherLogin) {
    use({kAccount});
    const auto first = tick().value();
    for (int i = 0; i < 10; ++i) {
        EXPECT_FALSE(tick());
    }
    answer(first);
    const auto before = next().value();
    EXPECT_EQ(next().value().request.path, "/login");
    answer(before);
    EXPECT_EQ(next().value().request.path, "/me");
    for (int i = 0; i < 9; ++i) {
        EXPECT_FALSE(tick()) << "the login of one second explains the delay";
    }
    EXPECT_EQ(tick().value().request.path, "/login");
}

TEST_F(JourneyLoad, AHungSiteGetsEveryRequestButLimitedLoginsAndSharingIsCounted) {
    use({kAccount});
    pathsOf(2);
    const auto loginsIn = [&](int requests) {
        std::vector<Journeys::Call> calls;
        calls.reserve(static_cast<size_t>(requests));
        for (int i = 0; i < requests; ++i) {
            calls.push_back(tick().value());
        }
        size_t logins = 0;
        for (const auto& call : calls) {
            logins += call.request.path == "/login" ? 1 : 0;
            answer(call, {.outcome = Outcome::Timeout});
        }
        return logins;
    };
    EXPECT_EQ(loginsIn(40), chaos::probe::kMaxLogins);
    EXPECT_EQ(loginsIn(40), 1U);
    EXPECT_EQ(tallyOf("account:shared"), "0/45");
}

TEST_F(JourneyLoad, ARedirectToTheLoginFailsAndOtherUncheckedOnesAreCounted) {
    use({R"({"name": "j", "steps": [{"name": "order", "method": "POST", "path": "/orders", "expectStatus": 302}],
             "login": [{"name": "form", "path": "/session/new"}, {"name": "in", "method": "POST", "path": "/session"},
                       {"name": "token", "path": "/cart"}]})"});
    pathsOf(3);
    for (const char* location : {"/orders/7", "/cart", "/"}) {
        EXPECT_EQ(answer(tick().value(), redirectTo(location)), Outcome::Ok) << location;
    }
    EXPECT_EQ(answer(tick().value(), redirectTo("https://shop/session/new/?next=/orders")),
              Outcome::Unexpected);
    EXPECT_THAT(pathsOf(1), ElementsAre("/session/new"));
    EXPECT_EQ(tallyOf(":redirects"), "0/3");
}

TEST_F(JourneyLoad, AStepChecksARedirectAndTheNextFollowsIt) {
    use({R"({"name": "j", "steps": [
        {"name": "order", "method": "POST", "path": "/orders/new", "expectLocation": "/orders/",
         "capture": [{"name": "to", "header": "Location"}]}, {"name": "receipt", "path": "/{{to}}"}]})"});
    for (const char* location : {"/orders/7?a=%2F", "https://shop:8443/orders/7?a=%2F#top",
                                 "7?a=%2F", "../orders/7?a=%2F"}) {
        EXPECT_EQ(answer(tick().value(), redirectTo(location)), Outcome::Ok) << location;
        EXPECT_THAT(pathsOf(1), ElementsAre("/orders/7?a=%2F")) << location;
    }
    for (const char* location : {"/login?next=/orders/", "", "/orders/7 HTTP/1.1"}) {
        EXPECT_EQ(answer(tick().value(), redirectTo(location)), Outcome::Unexpected) << location;
    }
    EXPECT_EQ(tallyOf(":redirects"), "0/0");
}

TEST(JourneyRedirects, AShortExpectationDoesNotAcceptTheLogin) {
    EXPECT_TRUE(chaos::probe::leadsTo("https://shop?welcome", "/login", "/"));
    EXPECT_FALSE(chaos::probe::leadsTo("/login", "/orders", "/"));
    EXPECT_TRUE(chaos::probe::leadsTo("https://pay.example/1", "/orders", "https://pay.example/"));
    const auto journey = journeyOf(kAccount);
    auto step = journey.steps.at(0);
    step.expectLocation = "/l";
    EXPECT_TRUE(chaos::probe::leadsToLogin("/login", "/me", journey, step));
    step.expectLocation = "/login";
    EXPECT_FALSE(chaos::probe::leadsToLogin("/login", "/logout", journey, step));
}

TEST_F(JourneyLoad, CapturesValuesAsABrowserSeesThem) {
    use({R"({"name": "j", "steps": [
        {"name": "a", "path": "/", "capture": [{"name": "t", "after": "value=\""}, {"name": "c", "cookie": "xsrf"}]},
        {"name": "b", "path": "/", "expectBody": "{{t}} {{c}}"}]})"});
    for (const auto& [type, seen] : std::map<std::string, std::string>{
             {"text/html; charset=utf-8", "a+b c="}, {"text/plain", "a&#43;b c="}}) {
        answer(tick().value(), {.headers = {{"content-type", type}, {"set-cookie", "xsrf=c%3D"}},
                                .body = R"(value="a&#43;b")"});
        const auto call = tick().value();
        EXPECT_EQ(call.request.exchange.expectBody, seen);
        answer(call);
    }
    EXPECT_EQ(
        chaos::probe::decodeEntities("&amp;lt;&#x2F;&#233;&#x20AC;&#x1F600; &#;&#x110000;&a&"),
        "&lt;/\u00e9\u20ac\U0001F600 &#;&#x110000;&a&");
}

TEST_F(JourneyLoad, RequestsThatWaitForAHungLoginFailAndTheNextLoginHasItsWholeTimeout) {
    use({kAccount});
    const auto hung = tick().value();
    for (int i = 0; i < 25; ++i) {
        EXPECT_FALSE(tick());
    }
    answer(hung, {.outcome = Outcome::Timeout});
    auto call = next();
    EXPECT_EQ(call.value().intended + call.value().timeout, 4600ms);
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
            {R"("steps": [{"name": "a", "path": "/", "expectLocation": "/{{x}}"}])",
             "earlier step"},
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
