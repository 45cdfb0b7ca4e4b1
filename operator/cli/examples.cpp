#include "cli/examples.h"

#include <CLI/CLI.hpp>
#include <functional>
#include <string>
#include <string_view>

namespace cli {
namespace {

constexpr const char* kCommand = "  kubectl scalableapp ";
constexpr size_t kColumn = 50;  // where what it does begins, on the next line if need be

constexpr const char* kExitCodes =
    "Exit codes: 0 done, 1 the cluster or the input said no, 2 wrong usage or unreadable file.";
constexpr const char* kGlobals = "Every command also takes -n, --context and --kubeconfig.\n";

// `chaos run -f x` is an example of `chaos` and of `chaos run`, not of `chao`.
bool belongsTo(std::string_view words, const std::string& verb) {
    return words.starts_with(verb) && (words.size() == verb.size() || words[verb.size()] == ' ');
}

std::string lineOf(const Example& example) {
    std::string line = std::string(kCommand) + example.words;
    const bool fits = line.size() + 2 <= kColumn;
    line += fits ? std::string(kColumn - line.size(), ' ') : "\n" + std::string(kColumn, ' ');
    return line + example.what + "\n";
}

std::string linesOf(const std::function<bool(const Example&)>& shown) {
    std::string out = "Examples:\n";
    for (const auto& example : examples()) {
        out += shown(example) ? lineOf(example) : "";
    }
    return out + "\n";
}

void teach(CLI::App& verb, const std::string& name) {
    verb.footer(linesOf([&](const Example& example) { return belongsTo(example.words, name); }) +
                kGlobals + kExitCodes);
    for (auto* each : verb.get_subcommands({})) {
        teach(*each, name + " " + each->get_name());
    }
}

}  // namespace

const std::vector<Example>& examples() {
    static const std::vector<Example> kExamples{
        {"status shop", "how is it, and what is the root cause", true},
        {"status shop -w", "the same, kept up to date", true},
        {"status shop -o json", "the same for a program"},
        {"tree shop", "every object of it, under what made it", true},
        {"plan -f shop.yaml", "the objects it becomes; needs no cluster", true},
        {"plan -f shop.yaml --diff", "what would change, and what that restarts", true},
        {"adopt deployment/shop > shop.yaml", "from a Deployment that runs, and the steps", true},
        {"pause shop", "the operator only looks on", true},
        {"resume shop", "the operator takes care of it again"},
        {"restart shop", "new pods of the same release", true},
        {"restart shop --tier database", "its servers, one at a time, with pending changes"},
        {"rollback shop", "the release before runs again", true},
        {"rollback shop --to 3", "that of a revision, as `kubectl rollout history` counts them"},
        {"zone drain shop z2", "its pods and traffic go to the other zones", true},
        {"zone undrain shop z2", "they come back"},
        {"purge shop", "no edge gives out what it kept before", true},
        {"switchover shop", "another member of the database takes the writes", true},
        {"run shop -- python manage.py shell", "a command in a new pod of the application", true},
        {"run shop -- bin/import < data.csv", "with standard input, and its exit code"},
        {"logs shop -f", "the logs of web, workers, migration and jobs", true},
        {"logs shop --tier database --tail 20", "the last lines of each database member"},
        {"psql shop", "psql on the primary, as the superuser", true},
        {"psql shop --as-app -- -c 'table orders'", "one statement, as the application's user"},
        {"redis-cli shop", "redis-cli on the primary of the cache"},
        {"redis-cli shop --set sessions -- dbsize", "one command, in the Redis of the sessions"},
        {"port-forward shop database", "127.0.0.1:5432 leads to the primary", true},
        {"port-forward shop queue --port 0", "any free port leads to a broker"},
        {"queue list shop", "messages and dead letters of each queue", true},
        {"queue peek shop orders", "the oldest dead letters, which stay in place"},
        {"queue requeue shop orders --limit 5", "five of them go back to their queue"},
        {"queue purge shop orders --yes", "deletes all dead letters of that queue"},
        {"export cdn shop --host shop.example", "what a commercial CDN needs", true},
        {"export cdn -f shop.yaml --host shop.example", "the same without a cluster"},
        {"export dns shop --target 203.0.113.7", "weighted records that lead here"},
        {"check --pre", "has this cluster what an installation needs?", true},
        {"check", "is the operator as it needs to be?"},
        {"chaos run -f pod-kill.yaml", "break it on purpose, and judge", true},
        {"chaos run -f pod-kill.yaml --no-wait", "only begin; prints the run's name"},
        {"chaos list", "all runs, with their verdicts"},
        {"chaos watch pod-kill-1", "what happens in one until it is over"},
        {"chaos report pod-kill-1 -o html > report.html", "with a picture of what visitors met"},
        {"chaos report --experiment pod-kill -o junit", "all of its runs, for a pipeline"},
        {"chaos abort pod-kill-1 --reason release", "take its fault back, and end it"},
        {"chaos abort --all", "whatever any run holds; nothing begins anew", true},
        {"chaos accept pod-kill", "hold later runs against those of now"},
        {"completion bash > /etc/bash_completion.d/scalableapp", "for kubectl-scalableapp"},
        {"completion kubectl > /usr/local/bin/kubectl_complete-scalableapp",
         "for kubectl scalableapp; make it executable"},
        {"version", "the version of this program"}};
    return kExamples;
}

void teachByExample(CLI::App& app) {
    for (auto* verb : app.get_subcommands({})) {
        teach(*verb, verb->get_name());
    }
    app.footer(linesOf([](const Example& example) { return example.first; }) +
               "`kubectl scalableapp VERB --help` shows more of each.\n" + kExitCodes);
}

}  // namespace cli
