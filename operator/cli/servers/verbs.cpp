#include "cli/servers/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/regions/verbs.h"
#include "cli/servers/client_commands.h"
#include "cli/servers/forward_command.h"
#include "cli/servers/rotate_command.h"

namespace cli {

void declarePsql(CLI::App& app, CommandLine& line) {
    auto [psql, psqlFlags] = declareVerb<ClientFlags>(
        app, line, "psql", "run psql on the primary, in the application's database", psqlCommand);
    line.secretArguments[psql] = "put the arguments for psql after --";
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
}

void declareRedisCli(CLI::App& app, CommandLine& line) {
    auto [redis, redisFlags] = declareVerb<ClientFlags>(
        app, line, "redis-cli", "run redis-cli on the primary of the cache", redisCliCommand);
    line.secretArguments[redis] = "put the arguments for redis-cli after --";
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
        app, line, "port-forward", "forward a local port to the database, the cache or the queue",
        forwardCommand);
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

void declareRotate(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RotateFlags>(
        app, line, "rotate", "change the passwords of the database, the cache and the queue",
        rotateCommand);
    addName(*command, flags->name);
    addChoice(*command, "--tier", flags->tier, {"database", "cache", "queue"},
              "only this one; default: all");
    regions::addPeer(*command, flags->peer);
    command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for servers and pods")
        ->check(CLI::Range(1, 86400).description(""))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

}  // namespace cli
