// `kubectl scalableapp queue list|peek|requeue|purge NAME [QUEUE]`: inspects, retries or deletes
// dead-lettered messages. The plugin speaks AMQP to a broker through a port-forward.
#pragma once

#include <string>

#include "cli/common/target.h"

namespace cli {

struct QueueFlags {
    std::string name;
    std::string queue;  // optional if there is only one queue
    int limit = 0;      // with 0, `peek` shows 10 messages and `requeue` moves all
    bool yes = false;
    int timeoutSeconds = kDefaultWaitSeconds;
};

int queueListCommand(const Globals& globals, const QueueFlags& flags);
int queuePeekCommand(const Globals& globals, const QueueFlags& flags);
int queueRequeueCommand(const Globals& globals, const QueueFlags& flags);
int queuePurgeCommand(const Globals& globals, const QueueFlags& flags);

}  // namespace cli
