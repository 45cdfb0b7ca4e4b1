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
    "Exit codes: 0 done, 1 failed or rejected, 2 wrong usage or unreadable file.";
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
        {"init shop --image shop:1 --secret shop-keys > shop.yaml", "a first manifest", true},
        {"init shop --image shop:1 --with database,cache > shop.yaml", "one with these tiers"},
        {"secret set shop --secret shop-keys --from-file .env",
         "its Secret, also before the first deployment", true},
        {"deploy -f shop.yaml --image shop:2", "applies it, and waits until the release serves",
         true},
        {"deploy shop --image shop:2", "only follows what Helm or a GitOps tool applies"},
        {"env shop --process worker/orders", "its variables, and where each comes from"},
        {"secret set shop API_KEY", "asks for the value, and restarts what reads it"},
        {"secret set shop --from-file .env", "several keys at once"},
        {"secret unset shop OLD_KEY", "removes the key, and restarts what read it"},
        {"status shop", "its health, and the root cause of a problem", true},
        {"status shop -w", "the same, kept up to date"},
        {"status shop -o json", "the same for a program"},
        {"logs shop -f", "the logs of web, workers, migration and jobs", true},
        {"logs shop --since 10m --grep ERROR", "the matching lines of the last ten minutes"},
        {"logs shop --request 5f0c2a9e", "what each tier logged about one request"},
        {"logs shop --tier database --tail 20", "the last lines of each database member"},
        {"open shop", "a live page of its tiers, zones and rates"},
        {"open shop --port 8080", "on a fixed port, for an SSH tunnel"},
        {"advise shop", "its next bottleneck, and the step that removes it"},
        {"advise shop --seconds 300 -o json", "measure for longer, and print it for a program"},
        {"tree shop", "all of its objects, by owner"},
        {"plan -f shop.yaml", "the objects it becomes; needs no cluster"},
        {"plan -f shop.yaml --diff", "what would change, and what that restarts"},
        {"adopt deployment/shop > shop.yaml", "from a Deployment that runs, and the steps"},
        {"pause shop", "the operator only observes"},
        {"resume shop", "the operator manages it again"},
        {"restart shop", "new pods of the same release"},
        {"restart shop --tier database", "its servers, one at a time, with pending changes"},
        {"restart --pending -A", "after an upgrade: every application that waits for a restart"},
        {"release list shop", "the last releases, and what each changed"},
        {"release rollback shop", "undoes the last change of image or environment", true},
        {"release rollback shop --to 3 --dry-run", "what a return to release 3 would change"},
        {"release status shop", "how the visitors of the canary fare"},
        {"release promote shop", "everyone gets the canary's release now"},
        {"release abort shop", "withdraws the release that is being tested"},
        {"release retry shop", "tests a withdrawn release again"},
        {"maintenance on shop --page down.html", "visitors get that page; workers and jobs stop"},
        {"maintenance off shop", "it serves again"},
        {"zone drain shop z2", "its pods and traffic go to the other zones"},
        {"zone undrain shop z2", "they come back"},
        {"purge shop", "purge the cache of every edge"},
        {"switchover shop", "another member of the database takes the writes"},
        {"run shop -- python manage.py shell", "a command in a new pod of the application"},
        {"run shop -- bin/import < data.csv", "with standard input, and its exit code"},
        {"psql shop", "psql on the primary, as the superuser"},
        {"psql shop --as-app -- -c 'table orders'", "one statement, as the application's user"},
        {"redis-cli shop", "redis-cli on the primary of the cache"},
        {"redis-cli shop --set sessions -- dbsize", "one command, in the Redis of the sessions"},
        {"port-forward shop database", "127.0.0.1:5432 leads to the primary"},
        {"port-forward shop queue --port 0", "any free port leads to a broker"},
        {"backup list shop", "the backups, and the range of time that they restore"},
        {"backup now shop --full", "takes a full backup and waits for it"},
        {"backup discard shop --yes", "deletes the backups of an earlier database of this name"},
        {"restore shop --time 2027-01-31T09:30:00Z", "the manifest of a copy as it was then"},
        {"restore shop --time 2027-01-31T09:30:00Z --swap", "the same with all its other tiers"},
        {"copy shop --name pr-12 --image shop:pr-12 --mask bin/mask --expires 3d --apply",
         "a small copy for review, with masked data"},
        {"copy shop --name shop --to-namespace staging > staging.yaml", "the manifest of a copy"},
        {"copy shop --name shop --to-namespace staging --load", "gives that copy its data"},
        {"import cutover shop", "the application changes to its imported database"},
        {"import cancel shop", "stops the import, and removes its slot from the source"},
        {"shards shop", "where each shard is, its size, its load and its moves"},
        {"shards shop --key 42", "the shard and the cluster of a key"},
        {"shards check shop", "what the schema has to change before the split"},
        {"shards split shop --yes", "moves the sharded tables' rows to the shards"},
        {"shards discard shop", "drops the old copies that an interrupted move has kept"},
        {"shards overwrite shop plans", "replaces the shards' copies of a table that differ"},
        {"sql shop --all-shards 'select count(*) from orders'", "one row for each shard"},
        {"region secret shop > secrets.yaml", "the Secrets to apply in the second region"},
        {"region status shop --peer-context west", "state, term and lag of both regions"},
        {"region diff shop --peer-context west", "where their specs differ"},
        {"region switchover shop --to west --peer-context west", "a planned handover"},
        {"region failover shop", "what a takeover by this region would lose; add --accept-loss"},
        {"region rejoin shop --accept-loss", "the fenced region follows again"},
        {"region drill shop --peer-context west", "hands over and back, and reports RTO and RPO"},
        {"rotate shop", "new passwords for database, cache and queue, without a failed request"},
        {"queue list shop", "messages and dead letters of each queue"},
        {"queue peek shop orders", "the oldest dead letters, which stay in place"},
        {"queue requeue shop orders --limit 5", "five of them go back to their queue"},
        {"queue purge shop orders --yes", "deletes all dead letters of that queue"},
        {"export cdn shop --host shop.example", "what a commercial CDN needs"},
        {"export cdn -f shop.yaml --host shop.example", "the same without a cluster"},
        {"export dns shop --target 203.0.113.7", "weighted records that lead here"},
        {"check --pre", "does this cluster meet the requirements?"},
        {"check", "is the operator healthy?"},
        {"check shop", "is the application fit for production?"},
        {"chaos run -f pod-kill.yaml", "inject a fault, and print the verdict"},
        {"chaos run -f pod-kill.yaml --no-wait", "only begin; prints the run's name"},
        {"chaos suite shop", "test every tier, and print a scorecard"},
        {"chaos suite shop --only web-pod,zone -o junit", "two experiments, for a pipeline"},
        {"chaos suite shop --print > suite.yaml", "the experiments and weekly schedules"},
        {"chaos suite shop --load journeys.yaml", "with logins and orders as its load"},
        {"chaos scorecard pod-kill-1 zone-outage-1", "one scorecard for these runs"},
        {"chaos list", "all runs, with their verdicts"},
        {"chaos watch pod-kill-1", "the progress of a run until it ends"},
        {"chaos report pod-kill-1 -o html > report.html", "with a chart of errors and latency"},
        {"chaos report --experiment pod-kill -o junit", "all of its runs, for a pipeline"},
        {"chaos report --schedule nightly", "the verdicts and figures of its runs over time"},
        {"chaos abort pod-kill-1 --reason release", "revert its fault, and end it"},
        {"chaos abort --all", "revert every fault; no new run starts"},
        {"chaos accept pod-kill", "make the current runs the baseline"},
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
