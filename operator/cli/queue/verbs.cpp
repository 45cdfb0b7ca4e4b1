#include "cli/queue/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/queue/queue_commands.h"

namespace cli {

void declareQueue(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("queue", "inspect the queues, and handle their dead letters");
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
    declare("list", "list the messages, consumers and dead letters of each queue", queueListCommand,
            nullptr);
    declare("peek", "show dead letters, and leave them in place", queuePeekCommand,
            "how many to show; default: 10");
    declare("requeue", "move dead letters back to their queue", queueRequeueCommand,
            "how many to move; default: all");
    auto [purge, purgeFlags] =
        declare("purge", "delete the dead letters of a queue", queuePurgeCommand, nullptr);
    purge->add_flag("-y,--yes", purgeFlags->yes, "do not ask for confirmation");
}

}  // namespace cli
