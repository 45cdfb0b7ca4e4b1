// What of a log may stand in a status.
#include "plan/common/log_excerpt.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "plan/objects.h"

namespace {

using testing::ElementsAre;

std::vector<std::string> excerptOf(const std::string& log) {
    return plan::logExcerpt(
        plan_test::app(
            R"({"image":"shop:1"})",
            R"({"env":[{"name":"LICENCE","valueFrom":{"secretKeyRef":{"name":"a","key":"b"}}}]})"),
        log);
}

TEST(LogExcerpt, MasksCredentials) {
    const std::vector<std::pair<const char*, const char*>> cases{
        {"dial amqp://app:geheim@mq/ failed", "dial amqp://app:***@mq/ failed"},
        {"{'USER': 'app', 'PASSWORD': 'ge heim'}", "{'USER': 'app', 'PASSWORD':***"},
        {"SECRET_KEY_BASE=geheim", "SECRET_KEY_BASE=***"},
        {"Authorization: Bearer geheim", "Authorization:***"},
        {"LICENCE = geheim", "LICENCE =***"},
        {"login with abcdefghijklmnopqrstuvwxyzABCDEF failed", "login with *** failed"},
        {"using live_0123456789abcdefghij", "using live_***"}};
    for (const auto& [line, masked] : cases) {
        EXPECT_THAT(excerptOf(line), ElementsAre(masked));
    }
}

TEST(LogExcerpt, KeepsOrdinaryErrors) {
    for (const char* line : {"FATAL: password authentication failed for user \"app\"",
                             "Applying shop.0002_alter_order_created_at...",
                             "ActiveRecord::StatementInvalid in 20240101120000_add_totals.rb"}) {
        EXPECT_THAT(excerptOf(line), ElementsAre(line));
    }
}

TEST(LogExcerpt, MasksEveryNameThatEnvHidesAndNoWordOfASentence) {
    for (const char* line : {"SMTP_PASS=geheim", "SENTRY_DSN: geheim", "privateKey=geheim",
                             "PGPASS=geheim", "--api-key=geheim", "passphrase: geheim"}) {
        EXPECT_EQ(excerptOf(line).at(0).find("geheim"), std::string::npos) << line;
    }
    for (const char* line : {"KeyError: 'DATABASE_URL'", "missing key: name", "passed: 3",
                             "SMTP_HOST=mail is not reachable"}) {
        EXPECT_THAT(excerptOf(line), ElementsAre(line));
    }
}

TEST(LogExcerpt, MasksEveryVariableIfASecretHasUnknownKeys) {
    api::ScalableApp shared;
    shared.envFrom.emplace_back().secret = "keys";
    api::ScalableApp ofWorker;
    ofWorker.workers.emplace_back().parts.envFrom.emplace_back().secret = "keys";
    const auto pod =
        base::parseJson(R"({"spec": {"containers": [{"envFrom": [{"secretRef": {}}]}]}})").value();
    for (const char* line :
         {"cannot log in with LOGIN=geheim", "{'SMTP': 'geheim'}", "SMTP_LOGIN: geheim",
          "map[SALT:geheim]", "{ SALT: 'geheim' }", "\"SMTP\" => \"geheim\""}) {
        for (const auto& excerpt :
             {plan::logExcerpt(shared, line), plan::logExcerpt(ofWorker, line),
              plan::logExcerptOfPod(pod, line)}) {
            EXPECT_EQ(excerpt.at(0).find("geheim"), std::string::npos) << line;
        }
    }
    for (const char* line : {"ERROR: relation \"orders\" does not exist",
                             "Error [ERR_MODULE_NOT_FOUND]: Cannot find module", "level=error",
                             "PG_ERROR: no such table", "SQLSTATE=42P01"}) {
        EXPECT_THAT(plan::logExcerpt(shared, line), ElementsAre(line));
    }
}

TEST(LogExcerpt, MasksTheValueWhateverItsKeyLooksLike) {
    api::ScalableApp byVariables;
    byVariables.envFrom.emplace_back().secret = "keys";
    api::ScalableApp byVolume;
    byVolume.web.parts.volumes.emplace_back().secret = "keys";
    api::ScalableApp byPatch;
    byPatch.web.overrides.podTemplatePatch =
        R"({"spec":{"containers":[{"name":"web","envFrom":[{"secretRef":{"name":"keys"}}]}]}})";
    const auto pod = base::parseJson(R"({"spec": {"volumes": [{"name": "a", "secret": {}}],
        "containers": [{"volumeMounts": [{"name": "a", "mountPath": "/keys"}]}]}})")
                         .value();
    for (const std::string key : {"smtp_login", "login", "Login", "smtpLogin", "smtp.login",
                                  "smtp-login", "x", "2fa", "on_error", "smtp.error"}) {
        for (const auto& line :
             {key + "=ge heim", key + " = ge heim", key + ": ge heim", "{'" + key + "': 'ge heim'}",
              "\"" + key + "\" => \"ge heim\"", "map[" + key + ":ge heim]"}) {
            const auto log = "error: refused with " + line;
            for (const auto& excerpt :
                 {plan::logExcerpt(byVariables, log), plan::logExcerpt(byVolume, log),
                  plan::logExcerpt(byPatch, log), plan::logExcerptOfPod(pod, log)}) {
                EXPECT_THAT(excerpt, ElementsAre(testing::AllOf(testing::HasSubstr(key),
                                                                testing::EndsWith("***"))));
            }
        }
    }
    for (const char* line :
         {"2027-01-08T20:42:09Z ERROR no such table",
          "12:30:01 django.db.utils.OperationalError: no such table",
          "PG::UndefinedTable: ERROR: no such table", "cannot reach https://10.0.0.1:443/"}) {
        EXPECT_THAT(plan::logExcerpt(byVariables, line), ElementsAre(line));
    }
    EXPECT_THAT(plan::logExcerpt(byVariables, "MESSAGE=ge heim"), ElementsAre("MESSAGE=***"));
    EXPECT_THAT(plan::logExcerpt(byVariables, "sh: 1: bin/migrate: not found"),
                ElementsAre("sh: 1: bin/migrate:*** not found"));
}

TEST(LogExcerpt, MasksAKeyThatIsNamedLikeTheFieldOfALog) {
    api::ScalableApp app;
    app.envFrom.emplace_back().secret = "keys";
    for (const std::string key : {"error", "err", "msg", "level", "time", "SQLSTATE", "DEBUG"}) {
        for (const auto& line : {key + "=ge heim", "{'" + key + "': 'ge heim'}",
                                 "{\"" + key + "\":\"ge heim\"}", "{ " + key + ": ge heim }",
                                 "  " + key + ": 'ge heim',", "map[" + key + ":ge heim]"}) {
            EXPECT_THAT(plan::logExcerpt(app, line), ElementsAre(testing::EndsWith("***"))) << line;
        }
    }
    EXPECT_THAT(
        plan::logExcerpt(app, "time=2027-01-08T20:42:09Z level=error msg=db: connection refused"),
        ElementsAre("time=2027-01-08T20:42:09Z level=error msg=*** connection refused"));
}

TEST(LogExcerpt, MasksAnEntryOfAMapThatIsNamedLikeAnError) {
    api::ScalableApp app;
    app.envFrom.emplace_back().secret = "keys";
    for (const char* line :
         {"map[level:info msg:geheim]", "{level: info, error: geheim}", "map[SMTP_ERROR:geheim]",
          "{ ERR_TEXT: 'geheim' }", "  onError: 'geheim',"}) {
        EXPECT_THAT(plan::logExcerpt(app, line), ElementsAre(testing::EndsWith("***"))) << line;
    }
    EXPECT_THAT(plan::logExcerpt(app, "KeyError: 'DATABASE_URL'"),
                ElementsAre("KeyError: 'DATABASE_URL'"));
}

TEST(LogExcerpt, MasksTheLinesOfAPemKey) {
    EXPECT_THAT(excerptOf("  abcdefgh1/ABCDEFGH2+abcdefgh3/ABCDEFGH4+abcdefgh5/ABCDEFGH6+abcd"),
                ElementsAre("***"));
}

TEST(LogExcerpt, DropsAFirstLineThatTheKubeletCut) {
    auto lines = excerptOf("heim@db/app\n" + std::string(2030, '.') + "\nend\n");
    ASSERT_EQ(lines.size(), 2U);
    EXPECT_EQ(lines[0].size(), 300U);
    EXPECT_EQ(lines[1], "end");
}

TEST(LogExcerpt, IsTheLastTwentyLinesWithoutControlCharacters) {
    std::string log;
    for (int i = 0; i < 30; ++i) {
        log += std::to_string(i) + "\r\n\n";
    }
    auto lines = excerptOf(log + "\x1b[2J");
    ASSERT_EQ(lines.size(), 20U);
    EXPECT_EQ(lines.front(), "11");
    EXPECT_EQ(lines.back(), "\\x1b[2J");
}

TEST(LogExcerpt, TheErrorTellsMoreThanTheStackAfterIt) {
    EXPECT_EQ(plan::mostTellingLine({"Error: no table", "    at onError (a.js:1)", "Node.js v22"}),
              "Error: no table");
    EXPECT_EQ(plan::mostTellingLine({"one", "two"}), "two");
    EXPECT_EQ(plan::mostTellingLine({}), "");
}

}  // namespace
