#include "cli/remote/remote_verbs.h"

#include <CLI/CLI.hpp>
#include <algorithm>

#include "cli/declare.h"
#include "cli/output_option.h"
#include "cli/remote/backup_commands.h"
#include "cli/remote/client_commands.h"
#include "cli/remote/forward_command.h"
#include "cli/remote/logs_command.h"
#include "cli/remote/queue_commands.h"
#include "cli/remote/rotate_command.h"
#include "cli/remote/run_command.h"
#include "cli/remote/shards_commands.h"

namespace cli::remote {
namespace {

// The words after `--` are taken from the command line itself, because CLI11 splits a word like
// "[1,2]" into a list.
void addWords(CLI::App& command, const CommandLine& line, Words& words, const char* about) {
    auto* option = command.add_option("words", words, about)->type_name("-- WORD");
    command.parse_complete_callback([&line, &words, option] {
        const auto dashes = std::ranges::find(line.arguments, "--");
        if (dashes == line.arguments.end() || option->empty()) {
            return;
        }
        words.assign(dashes + 1, line.arguments.end());
        if (!words.empty() && !words[0].starts_with('[') && words[0] != option->results().front()) {
            throw CLI::ValidationError("put the whole command after --");
        }
    });
}

CLI::Option* addSeconds(CLI::App& command, const char* flag, int& seconds, const char* about) {
    return command.add_option(flag, seconds, about)
        ->check(CLI::Range(1, INT32_MAX).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
}

void addServerTimeout(CLI::App& command, int& seconds) {
    addSeconds(command, "--timeout", seconds, "seconds to wait for the server to be ready");
}

void declareRun(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RunFlags>(
        app, line, "run", "a command in a new pod, with the application's environment", runCommand);
    addName(*command, flags->name);
    addWords(*command, line, flags->words, "the command and its arguments");
    command->add_flag("--direct", flags->direct,
                      "bypass the pooler, as migration tools need for their locks");
    addSeconds(*command, "--timeout", flags->timeoutSeconds, "seconds until the pod is stopped");
    addSeconds(*command, "--start-timeout", flags->startTimeoutSeconds,
               "seconds to wait for the pod to start");
}

void declareLogs(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<LogsFlags>(
        app, line, "logs", "the logs of all its pods as one stream", logsCommand);
    addName(*command, flags->name);
    addChoice(*command, "--tier", flags->tiers, tiersWithLogs(),
              "may be repeated; default: web, workers, migration and jobs")
        ->allow_extra_args(false)
        ->delimiter(',');
    auto* follow = command->add_flag("-f,--follow", flags->follow,
                                     "keep streaming, also from pods that start later");
    command->add_flag("-p,--previous", flags->previous, "from before each container's last restart")
        ->excludes(follow);
    command->add_option("-c,--container", flags->container, "only containers of this name")
        ->type_name("NAME");
    auto* tail = command->add_option("--tail", flags->tail, "lines of each container; -1: all");
    tail->check(CLI::Range(-1, INT32_MAX).description(""))
        ->type_name("LINES")
        ->capture_default_str();
    command
        ->add_option_function<std::string>(
            "--request",
            [&into = *flags, tail](const std::string& id) {
                into.request = id;
                into.tail = tail->empty() ? -1 : into.tail;
            },
            "only lines with this X-Request-Id, from the whole logs; adds edges and load balancers")
        ->check([](const std::string& id) {
            return std::string(id.empty() ? "give the value of the header X-Request-Id" : "");
        })
        ->type_name("ID");
    addOutput(*command, line.globals);
}

void declareClients(CLI::App& app, CommandLine& line) {
    auto [psql, psqlFlags] = declareVerb<ClientFlags>(
        app, line, "psql", "psql on the primary, in the application's database", psqlCommand);
    addName(*psql, psqlFlags->name);
    addWords(*psql, line, psqlFlags->words, "arguments for psql");
    psql->add_flag("--as-app", psqlFlags->asApp,
                   "log in as the application's user, not as the superuser");
    auto* shard = psql->add_option("--shard", psqlFlags->shard, "in this shard, on its cluster")
                      ->type_name("NUMBER");
    psql->add_option("--cluster", psqlFlags->cluster, "on this cluster of a sharded database")
        ->type_name("NUMBER")
        ->excludes(shard);
    addServerTimeout(*psql, psqlFlags->timeoutSeconds);

    auto [redis, redisFlags] = declareVerb<ClientFlags>(
        app, line, "redis-cli", "redis-cli on the primary of the cache", redisCliCommand);
    addName(*redis, redisFlags->name);
    addWords(*redis, line, redisFlags->words, "arguments for redis-cli");
    addChoice(*redis, "--set", redisFlags->set, {"cache", "sessions"},
              "which Redis; default: the cache, if there is one");
    redis->add_flag("--admin", redisFlags->admin,
                    "log in as the administrator, for CONFIG and ACL");
    addServerTimeout(*redis, redisFlags->timeoutSeconds);
}

void declareForward(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<ForwardFlags>(
        app, line, "port-forward", "a local port that leads to one of its servers", forwardCommand);
    addName(*command, flags->name);
    addChoice(*command, "server", flags->server, {"database", "cache", "sessions", "queue"},
              "the server")
        ->required();
    command->add_option("--port", flags->port, "on 127.0.0.1; 0: any; default: the server's own")
        ->check(CLI::Range(0, 65535).description(""))
        ->type_name("PORT");
    addServerTimeout(*command, flags->timeoutSeconds);
    addOutput(*command, line.globals);
}

void declareQueue(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("queue", "its queues and their dead letters");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const QueueFlags&), const char* aboutLimit) {
        auto [command, flags] = declareVerb<QueueFlags>(*group, line, name, about, run);
        addName(*command, flags->name);
        if (run != queueListCommand) {
            command->add_option("queue", flags->queue, "one of queue.queues; default: the only one")
                ->type_name("QUEUE");
        }
        if (aboutLimit != nullptr) {
            command->add_option("--limit", flags->limit, aboutLimit)
                ->check(CLI::Range(1, INT32_MAX).description(""))
                ->type_name("COUNT");
        }
        addServerTimeout(*command, flags->timeoutSeconds);
        addOutput(*command, line.globals);
        return std::pair{command, flags};
    };
    declare("list", "messages, consumers and dead letters of each queue", queueListCommand,
            nullptr);
    declare("peek", "shows dead letters and leaves them in place", queuePeekCommand,
            "how many to show; default: 10");
    declare("requeue", "moves dead letters back to their queue", queueRequeueCommand,
            "how many to move; default: all");
    auto [purge, purgeFlags] =
        declare("purge", "deletes the dead letters of a queue", queuePurgeCommand, nullptr);
    purge->add_flag("-y,--yes", purgeFlags->yes, "do not ask for confirmation");
}

void declareBackup(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("backup", "the backups of its database");
    group->require_subcommand(1);
    auto [now, nowFlags] = declareVerb<BackupFlags>(
        *group, line, "now", "takes a backup and waits for it", backupNowCommand);
    addName(*now, nowFlags->name);
    now->add_flag("--full", nowFlags->full, "a full backup, even if an incremental one is due");
    addOutput(*now, line.globals);
    auto [list, listFlags] = declareVerb<BackupFlags>(
        *group, line, "list", "the backups, and the range of time that they restore",
        backupListCommand);
    addName(*list, listFlags->name);
    addOutput(*list, line.globals);
    auto [discard, discardFlags] = declareVerb<BackupFlags>(
        *group, line, "discard", "deletes the backups of an earlier database of this name",
        backupDiscardCommand);
    addName(*discard, discardFlags->name);
    discard->add_flag("-y,--yes", discardFlags->yes, "confirm the deletion");
    addOutput(*discard, line.globals);
}

void declareShards(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("shards", "its shards: cluster, size, load and moves");
    group->require_subcommand(0, 1);
    auto own = std::make_shared<ShardsFlags>();
    group->add_option("name", own->name, "the ScalableApp")->type_name("NAME");
    auto* key =
        group->add_option("--key", own->key, "only say where this key is")->type_name("KEY");
    group->add_flag("--text", own->keyIsText, "the key is text, even if it looks like a number")
        ->needs(key);
    addOutput(*group, line.globals);
    group->callback([&line, own, group] {
        if (!group->get_subcommands().empty()) {
            return;
        }
        if (own->name.empty()) {
            throw CLI::RequiredError("name");
        }
        line.action = [&line, own] { return shardsCommand(line.globals, *own); };
    });
    auto declare = [&](CLI::App& parent, const char* name, const char* about,
                       int (*run)(const Globals&, const ShardsFlags&)) {
        auto [command, flags] = declareVerb<ShardsFlags>(parent, line, name, about, run);
        addName(*command, flags->name);
        addOutput(*command, line.globals);
        return std::pair{command, flags};
    };
    declare(*group, "check", "what the schema has to change before the split", shardsCheckCommand);
    declare(*group, "split", "starts to move the rows of `sharding.tables` to the shards",
            shardsSplitCommand);
    declare(*group, "discard", "drops old copies that could not be compared", shardsDiscardCommand);
    auto [sql, flags] = declare(app, "sql", "a read-only query on every shard", sqlCommand);
    sql->add_option("query", flags->query, "one SELECT")->required()->type_name("QUERY");
    sql->add_flag("--all-shards")
        ->description("run it on each shard; for one, use psql --shard")
        ->required();
}

void declareRotate(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RotateFlags>(
        app, line, "rotate", "new passwords for its database, cache and queue", rotateCommand);
    addName(*command, flags->name);
    addChoice(*command, "--tier", flags->tier, {"database", "cache", "queue"},
              "only this one; default: all");
    command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for servers and pods")
        ->check(CLI::Range(1, 86400).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

}  // namespace

void declareRemoteVerbs(CLI::App& app, CommandLine& line) {
    declareRun(app, line);
    declareLogs(app, line);
    declareClients(app, line);
    declareForward(app, line);
    declareQueue(app, line);
    declareBackup(app, line);
    declareShards(app, line);
    declareRotate(app, line);
}

}  // namespace cli::remote
