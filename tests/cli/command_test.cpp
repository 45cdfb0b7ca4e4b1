// The programs as people call them: what is wrong is said in one line, and with exit code 2.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <stdlib.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include "base/version.h"
#include "e2e/support/process.h"

namespace {

using e2e::run;
using testing::HasSubstr;
using testing::StartsWith;

constexpr const char* kShop =
    "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\n"
    "spec: {web: {image: 'shop:1'}}\n";

class Folder {
  public:
    Folder() {
        char name[] = "/tmp/scalableapp-cli-XXXXXX";
        path_ = mkdtemp(name);
    }
    ~Folder() {
        for (const auto& file : files_) {
            unlink(file.c_str());
        }
        rmdir(path_.c_str());
    }
    std::string write(const std::string& name, const std::string& text) {
        files_.push_back(path_ + "/" + name);
        std::ofstream(files_.back()) << text;
        return files_.back();
    }

  private:
    std::string path_;
    std::vector<std::string> files_;
};

void expectOneLine(const e2e::RunResult& result, int code) {
    EXPECT_EQ(result.exitCode, code) << result.err;
    EXPECT_EQ(std::count(result.err.begin(), result.err.end(), '\n'), 1) << result.err;
    EXPECT_EQ(result.out, "");
}

TEST(Usage, WrongFlagsOfThePlugin) {
    for (const auto& args : std::vector<std::vector<std::string>>{
             {},
             {"statsu"},
             {"status"},
             {"status", "a", "b"},
             {"status", "a", "-o", "xml"},
             {"tree"},
             {"pause"},
             {"check", "--post"},
             {"plan"},
             {"plan", "-f"},
             {"plan", "--file", "x"},
             {"completion", "tcsh"},
             {"chaos"},
             {"chaos", "run"},
             {"chaos", "run", "-f", "/none"},
             {"chaos", "report"},
             {"chaos", "report", "a", "--experiment", "b"},
             {"chaos", "report", "--experiment", "b", "-o", "html"},
             {"chaos", "accept"},
             {"chaos", "abort"},
             {"chaos", "abort", "a", "--all"},
             {"--kubeconfig"}}) {
        std::vector<std::string> argv{KUBECTL_SCALABLEAPP};
        argv.insert(argv.end(), args.begin(), args.end());
        expectOneLine(run(argv), 2);
    }
}

TEST(Usage, AVerbThatThereIsNotIsNamed) {
    EXPECT_THAT(run({KUBECTL_SCALABLEAPP, "staus", "shop"}).err,
                HasSubstr("there is no verb \"staus\": did you mean \"status\"?"));
    EXPECT_THAT(run({KUBECTL_SCALABLEAPP, "zone", "drian", "shop", "z1"}).err,
                HasSubstr("there is no verb \"drian\": did you mean \"drain\"?"));
    const auto ofGroup = run({KUBECTL_SCALABLEAPP, "rollback", "shop", "--to", "3"});
    EXPECT_EQ(ofGroup.exitCode, 2);
    EXPECT_THAT(ofGroup.err,
                HasSubstr("there is no verb \"rollback\": did you mean \"release rollback\"?"));
    EXPECT_THAT(run({KUBECTL_SCALABLEAPP}).err, HasSubstr("subcommand is required"));
}

TEST(PlanCommand, ReadsAFolderAsKubectlDoes) {
    Folder folder;
    auto file = folder.write("shop.yaml", kShop);
    folder.write("notes.txt", "no YAML: [");
    auto result = run({KUBECTL_SCALABLEAPP, "plan", "-f", file.substr(0, file.rfind('/'))});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("kind: Deployment\n"));
}

TEST(ExportCommand, HasTheAnswersApartAndTakesAHealthCheck) {
    Folder folder;
    auto file = folder.write(
        "shop.yaml",
        "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\nmetadata: {name: shop}\n"
        "spec:\n  web: {image: 'shop:1'}\n  geo: {region: eu-1}\n  cdn:\n"
        "    paths: [{match: /, ttlSeconds: 5}]\n"
        "    providers: [{name: one, type: Cloudflare, domain: one.example},\n"
        "                {name: two, type: Fastly, domain: two.example}]\n");
    auto exported = [&](std::vector<std::string> args) {
        args.insert(args.begin(), {KUBECTL_SCALABLEAPP, "export"});
        args.insert(args.end(), {"-f", file, "--host", "shop.example"});
        return run(args);
    };
    EXPECT_THAT(exported({"cdn", "--provider", "one"}).out,
                HasSubstr("\"http_request_cache_settings\""));
    EXPECT_THAT(exported({"cdn", "--provider", "one", "--answers"}).out,
                HasSubstr("\"http_response_cache_settings\""));
    auto refused = exported({"cdn", "--provider", "two", "--answers"});
    expectOneLine(refused, 2);
    EXPECT_THAT(refused.err, HasSubstr("leave out --answers"));
    EXPECT_THAT(exported({"dns", "--target", "192.0.2.1", "--health-check", "check-1"}).out,
                HasSubstr("value: check-1\n"));
}

TEST(Usage, WrongFlagsOfTheOperator) {
    for (const auto& args :
         std::vector<std::vector<std::string>>{{"--no-such-flag"},
                                               {"--workers", "0"},
                                               {"--workers", "many"},
                                               {"--log-format", "xml"},
                                               {"--log-level", "loud"},
                                               {"--leader-elect=perhaps"},
                                               {"--listen", "8080"},
                                               {"--listen", "0.0.0.0:99999"},
                                               {"stray"},
                                               {"--kubeconfig", "/no/such/file"}}) {
        std::vector<std::string> argv{SCALABLEAPP_OPERATOR};
        argv.insert(argv.end(), args.begin(), args.end());
        expectOneLine(run(argv), 2);
    }
}

TEST(Usage, AKubeconfigThatIsNoneIsNamed) {
    Folder folder;
    auto file = folder.write("config", "clusters: [\n");
    for (const auto& argv : std::vector<std::vector<std::string>>{
             {SCALABLEAPP_OPERATOR, "--kubeconfig", file},
             {KUBECTL_SCALABLEAPP, "status", "shop", "--kubeconfig", file},
             {KUBECTL_SCALABLEAPP, "plan", "--diff", "-f", folder.write("s.yaml", kShop),
              "--kubeconfig", file}}) {
        auto result = run(argv);
        expectOneLine(result, 2);
        EXPECT_THAT(result.err, HasSubstr(file));
    }
}

TEST(Usage, HelpAndVersionSucceed) {
    for (const char* program : {KUBECTL_SCALABLEAPP, SCALABLEAPP_OPERATOR}) {
        auto help = run({program, "--help"});
        EXPECT_EQ(help.exitCode, 0);
        EXPECT_THAT(help.out, HasSubstr("Exit codes"));
        auto version = run({program, "--version"});
        EXPECT_EQ(version.exitCode, 0);
        EXPECT_THAT(version.out, HasSubstr(base::version()));
    }
    EXPECT_THAT(run({KUBECTL_SCALABLEAPP, "version"}).out, HasSubstr(base::version()));
    EXPECT_THAT(run({KUBECTL_SCALABLEAPP, "plan", "--help"}).out, HasSubstr("--diff"));
}

TEST(PlanCommand, ReadsStandardInputAndNeedsNoCluster) {
    auto result = run({"/usr/bin/env", "-u", "KUBECONFIG", "HOME=/nowhere", KUBECTL_SCALABLEAPP,
                       "plan", "-f", "-"},
                      kShop);
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("kind: Deployment\n"));
    EXPECT_THAT(result.out, HasSubstr("kind: Service\n"));
    EXPECT_EQ(result.out.find("namespace:"), std::string::npos);
    EXPECT_EQ(result.out.find("ownerReferences"), std::string::npos);
    auto json = run({KUBECTL_SCALABLEAPP, "plan", "-f", "-", "-o", "json", "-n", "here"}, kShop);
    EXPECT_THAT(json.out, HasSubstr("\"kind\": \"List\""));
    EXPECT_THAT(json.out, HasSubstr("\"namespace\": \"here\""));
}

TEST(PlanCommand, ErrorsAreOneLineEach) {
    Folder folder;
    auto bad =
        folder.write("bad.yaml",
                     "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\n"
                     "metadata: {name: shop}\nspec:\n  web:\n    image: a\n    port: 99999\n");
    auto result = run({KUBECTL_SCALABLEAPP, "plan", "-f", bad});
    expectOneLine(result, 1);
    EXPECT_THAT(result.err, StartsWith("kubectl-scalableapp: " + bad + ":7: spec.web.port: "));
    expectOneLine(run({KUBECTL_SCALABLEAPP, "plan", "-f", "/no/such.yaml"}), 2);
    auto none = run({KUBECTL_SCALABLEAPP, "plan", "-f", "-"}, "kind: Pod\n");
    expectOneLine(none, 1);
    EXPECT_THAT(none.err, HasSubstr("no ScalableApp"));
}

TEST(PlanCommand, WhatCannotBeBuiltIsToldAndFails) {
    auto result =
        run({KUBECTL_SCALABLEAPP, "plan", "-f", "-"},
            "apiVersion: scalableapp.dev/v1alpha1\nkind: ScalableApp\n"
            "metadata: {name: shop}\nspec:\n  web: {image: 'shop:1'}\n"
            "  cdn: {paths: [{match: '/*', ttlSeconds: 1}, {match: /a, ttlSeconds: 1}]}\n");
    expectOneLine({result.exitCode, "", result.err}, 1);
    EXPECT_THAT(result.err, HasSubstr("shop: cdn: PathShadowed \"/a\""));
    EXPECT_THAT(result.out, HasSubstr("kind: Deployment")) << "the other tiers can be";
}

// The objects of applications as they were agreed on: a change here restarts people's pods when
// they upgrade the operator.
class GoldenPlan : public testing::TestWithParam<const char*> {};

// Embedded scripts and configurations have their own tests, and are too long to review here.
std::string withoutLiteralBlocks(const std::string& yaml) {
    std::istringstream in(yaml);
    std::string out;
    std::string bodyIndent;
    bool bodyFollows = false;
    for (std::string line; std::getline(in, line);) {
        if (bodyFollows && !line.empty()) {
            bodyIndent = line.substr(0, line.find_first_not_of(' '));
            bodyFollows = false;
            out.append(bodyIndent).append("(left out)\n");
        } else if (!line.empty() && (bodyIndent.empty() || !line.starts_with(bodyIndent))) {
            bodyIndent.clear();
            bodyFollows = line.ends_with(" |") || line.ends_with(" |-");
            out.append(line).append("\n");
        }
    }
    return out;
}

TEST_P(GoldenPlan, IsPrinted) {
    const std::string stem = std::string(GOLDEN "/") + GetParam();
    const auto result = run({KUBECTL_SCALABLEAPP, "plan", "-f", stem + ".yaml"});
    ASSERT_EQ(result.exitCode, 0) << result.err;
    const std::string printed = withoutLiteralBlocks(result.out);
    if (std::getenv("UPDATE_GOLDEN") != nullptr) {
        std::ofstream(stem + "-plan.yaml") << printed;
    }
    std::stringstream expected;
    expected << std::ifstream(stem + "-plan.yaml").rdbuf();
    EXPECT_EQ(printed, expected.str()) << "if the change is intended, run with UPDATE_GOLDEN=1";
}

// web alone, and every tier with every clause that its configuration is rendered from
INSTANTIATE_TEST_SUITE_P(All, GoldenPlan, testing::Values("shop", "tiers"));

TEST(Usage, AnUnreachableServerIsOneLine) {
    Folder folder;
    auto file = folder.write("config",
                             "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
                             "contexts: [{name: c, context: {cluster: c, user: u}}]\n"
                             "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:1'}}]\n"
                             "users: [{name: u, user: {}}]\n");
    for (const char* verb : {"status", "tree", "pause", "resume"}) {
        expectOneLine(run({KUBECTL_SCALABLEAPP, verb, "shop", "--kubeconfig", file}), 1);
    }
    expectOneLine(run({KUBECTL_SCALABLEAPP, "check", "--kubeconfig", file}), 1);
}

TEST(Completion, EveryShellKnowsTheCommands) {
    for (const char* shell : {"bash", "zsh", "fish", "kubectl"}) {
        auto script = run({KUBECTL_SCALABLEAPP, "completion", shell});
        ASSERT_EQ(script.exitCode, 0);
        for (const char* word : {"status", "plan", "completion"}) {
            EXPECT_THAT(script.out, HasSubstr(word)) << shell;
        }
    }
}

class CompletionScript : public testing::TestWithParam<const char*> {};

// A shell reads it and carries nothing out.
TEST_P(CompletionScript, Parses) {
    std::string shell = GetParam();
    if (run({shell, "-c", "exit"}).exitCode == 127) {
        GTEST_SKIP() << shell << " is not installed: whether it takes its script is not known";
    }
    Folder folder;
    auto script = folder.write("script", run({KUBECTL_SCALABLEAPP, "completion", shell}).out);
    auto parsed = run({shell, "-n", script});
    EXPECT_EQ(parsed.exitCode, 0) << parsed.err;
    EXPECT_EQ(parsed.err, "");
}

INSTANTIATE_TEST_SUITE_P(Shells, CompletionScript, testing::Values("bash", "zsh", "fish"));

TEST(Completion, FishKnowsTheOptionsOfNestedCommands) {
    auto script = run({KUBECTL_SCALABLEAPP, "completion", "fish"}).out;
    EXPECT_THAT(script, HasSubstr("-n '__fish_seen_subcommand_from export; and "
                                  "__fish_seen_subcommand_from cdn' -l provider\n"));
    EXPECT_THAT(script,
                HasSubstr("-n '__fish_seen_subcommand_from plan' -s f -l filename -r -F\n"));
    EXPECT_THAT(script, HasSubstr("\ncomplete -c kubectl-scalableapp -s n -l namespace\n"));
    EXPECT_THAT(script, HasSubstr("-n '__fish_seen_subcommand_from zone; and not "
                                  "__fish_seen_subcommand_from drain undrain' -a drain "));
}

TEST(Completion, BashCompletesWordsOfTheCommandThatWasTyped) {
    auto script = run({KUBECTL_SCALABLEAPP, "completion", "bash"}).out;
    auto completed = run({"/bin/bash", "-c",
                          script + "\nCOMP_WORDS=(kubectl-scalableapp plan --d); COMP_CWORD=2; "
                                   "_kubectl_scalableapp; echo ${COMPREPLY[@]}"});
    EXPECT_EQ(completed.out, "--diff\n") << completed.err;
    auto inner = run({"/bin/bash", "-c",
                      script + "\nCOMP_WORDS=(kubectl-scalableapp zone dr); COMP_CWORD=2; "
                               "_kubectl_scalableapp; echo ${COMPREPLY[@]}"});
    EXPECT_EQ(inner.out, "drain\n") << inner.err;
}

TEST(Completion, AnswersKubectlInItsOwnWords) {
    auto script = run({KUBECTL_SCALABLEAPP, "completion", "kubectl"}).out;
    auto ask = [&](const std::vector<std::string>& words) {
        std::vector<std::string> argv{"/bin/bash", "-c", script, "kubectl_complete-scalableapp"};
        argv.insert(argv.end(), words.begin(), words.end());
        return run(argv).out;
    };
    EXPECT_EQ(ask({"zone", "dr"}), "drain\n:4\n");
    EXPECT_EQ(ask({"secret", "u"}), "unset\n:4\n");
    EXPECT_EQ(ask({"ro"}), "rotate\n:4\n");
    EXPECT_EQ(ask({"release", "rollback", "shop", "--to"}), "--to\n:4\n");
    EXPECT_THAT(ask({"secret", "set", "shop", "--from-file", ""}), HasSubstr(":0"));
    EXPECT_EQ(ask({"plan", "--d"}), "--diff\n:4\n");
    EXPECT_EQ(ask({"no-such-verb", "xyz"}), ":4\n");
    EXPECT_THAT(ask({"plan", "-f", ""}), HasSubstr(":0"));
    EXPECT_EQ(ask({"logs", "-f", "--ti"}), "--tier\n:4\n");
    EXPECT_EQ(ask({"logs", "shop", "--tier", "w"}), "web\nworkers\n:4\n");
    EXPECT_EQ(ask({"port-forward", "shop", "d"}), "database\n:4\n");
    EXPECT_EQ(ask({"chaos", "run", "--no"}), "--no-wait\n:4\n");
    EXPECT_EQ(ask({"queue", "purge", "shop", "--y"}), "--yes\n:4\n");
}

TEST(Output, TheVersionForPrograms) {
    auto version = run({KUBECTL_SCALABLEAPP, "version", "-o", "json"});
    EXPECT_THAT(version.out, HasSubstr("\"version\""));
    EXPECT_EQ(version.exitCode, 0);
}

}  // namespace
