#include "api/pooler.h"

namespace api {

void readPooler(Fields& database, std::optional<Pooler>& out) {
    database.object(
        "pooler",
        "PgBouncer in front of the database. DATABASE_URL and DATABASE_RO_URL lead through it. "
        "Migrations and DATABASE_DIRECT_URL connect directly.",
        [&](Fields& from) {
            auto& pooler = out.emplace();
            from.oneOf("mode", pooler.mode, {kTransactionMode, "Session"},
                       "How long a client keeps a server connection. Only `Transaction` hides "
                       "planned changes of the database from clients. `Session` supports session "
                       "state, such as SET, LISTEN and advisory locks.");
            from.integer("replicas", pooler.replicas, 1, 16, "Number of pooler pods.");
            from.integer("maxClientConnections", pooler.maxClientConnections, 1, 50000,
                         "Maximum number of client connections to each pod.");
            from.integer("poolSize", pooler.poolSize, 1, 10000,
                         "Maximum number of connections from each pod to the primary, and the same "
                         "number to the standbys.");
            from.oneOf("statementProtection", pooler.statementProtection,
                       {{"Enabled", true}, {"Disabled", false}},
                       "Whether a driver that prepares and executes an unnamed statement in two "
                       "transactions gets an error. Otherwise it can run another client's "
                       "statement. It costs a round trip to the database after each transaction, "
                       "and applies only to `Transaction` mode. If omitted, it is enabled, unless "
                       "the pooler already runs in that mode without it.");
            readResources(from, pooler.resources, "Resource requests and limits of each pod.");
            readOverrides(from, pooler.overrides, kOverridesBesideDatabase);
        });
}

}  // namespace api
