#include "cli/database/shards_commands.h"

#include <algorithm>
#include <functional>
#include <iostream>

#include "base/text.h"
#include "cli/common/lookup.h"
#include "cli/common/target.h"
#include "cli/database/shards_view.h"
#include "cli/load/load.h"
#include "plan/database/names.h"
#include "plan/database/sharding/map.h"

namespace cli {
namespace {

std::string whyNoShards(const api::ScalableApp& app) {
    if (!app.database || !app.database->sharding) {
        return app.name + " has no `database.sharding`";
    }
    return app.status.sharding->shards.empty()
               ? "the shards of " + app.name +
                     " have no names yet: see `kubectl scalableapp status " + app.name + "`"
               : "";
}

// Whether `answer`, from the process that moves shards, lists the same tables as the spec. That
// process sees spec changes with a delay.
bool hasTablesOfSpec(const api::Sharding& sharding, const base::Json& answer) {
    return std::ranges::equal(sharding.tables, base::arrayAt(answer, "/tables/sharded"),
                              [](const api::ShardedTable& table, const base::Json& known) {
                                  return table.name == base::textAt(known, "/name") &&
                                         table.key == base::textAt(known, "/key") &&
                                         base::Json(table.uniqueWithinShard) ==
                                             base::arrayAt(known, "/uniqueWithinShard");
                              }) &&
           base::arrayAt(answer, "/tables/copied") == base::Json(sharding.copiedTables);
}

using ShardsAnswer = std::function<int(const Target&, const base::Json&)>;

base::Result<base::Json> askMover(const Target& target, const Words& words) {
    if (auto why = whyNoShards(target.app); !why.empty()) {
        return base::fail(why);
    }
    auto primary = awaitEndpoint(target, serverOf(target.app, plan::kDatabaseTier).value(),
                                 std::chrono::seconds(kDefaultWaitSeconds));
    if (!primary) {
        return base::fail(primary.error().message);
    }
    return runPythonModuleInPod(target, primary->pod, plan::kPostgresContainer, "shards.request",
                                words);
}

int withMoversAnswer(const Globals& globals, const ShardsFlags& flags, const Words& words,
                     const ShardsAnswer& use) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        auto answer = askMover(target, words);
        return answer ? use(target, *answer) : failWith(answer.error());
    });
}

bool passesCheck(const base::Json& answer) {
    return base::arrayAt(answer, "/objections").empty() &&
           base::arrayAt(answer, "/statements").empty();
}

int reportCheck(const Globals& globals, const Target& target, const base::Json& answer,
                const std::string& success) {
    if (!hasTablesOfSpec(*target.app.database->sharding, answer)) {
        return complain(
            "the database has not received the current `sharding.tables`: try again in "
            "a moment",
            kFailed);
    }
    const bool passed = passesCheck(answer);
    std::cout << (globals.output == "text" ? checkText(answer) + (passed ? success : "")
                                           : render(answer, globals.output));
    return passed ? kOk : kFailed;
}

int printKey(const Globals& globals, const api::ScalableApp& app, const ShardsFlags& flags) {
    const auto place =
        shardOfKey(flags.key.value_or(""), flags.keyIsText ? KeyType::Text : KeyType::Guess,
                   app.database->sharding->logicalShards);
    const auto& shard = app.status.sharding->shards.at(static_cast<size_t>(place.shard));
    base::Json out{{"type", place.type}, {"shard", place.shard}};
    std::string where = "which no cluster has";
    if (shard.cluster) {
        out["cluster"] = *shard.cluster;
        out["database"] = shard.inApp ? "app" : shard.name;
        where = "on cluster " + std::to_string(*shard.cluster) + " (" +
                plan::databaseName(app, *shard.cluster) + ")" +
                (shard.inApp ? ", still in the database `app`" : "");
    }
    std::cout << (globals.output == "text"
                      ? "as " + place.type + ", the key is in " + shard.name + ", " + where + "\n"
                      : render(out, globals.output));
    return kOk;
}

}  // namespace

int shardsCommand(const Globals& globals, const ShardsFlags& flags) {
    return withApp(globals, flags.name, [&](const NamedApp& named) {
        auto app = api::parseScalableApp(named.json, api::UnknownFields::Ignore);
        if (auto why = app ? whyNoShards(*app) : app.error().message; !why.empty()) {
            return complain(why, kFailed);
        }
        if (flags.key) {
            return printKey(globals, *app, flags);
        }
        load::correctShardRates(app->status);
        base::Json out{{"name", app->name}};
        for (const auto& shard : app->status.sharding->shards) {
            out["shards"].push_back(api::toJson(shard));
        }
        if (auto hot = hotShard(*app); !hot.empty()) {
            out["hot"] = hot;
        }
        std::cout << (globals.output == "text" ? shardsText(*app) : render(out, globals.output));
        return kOk;
    });
}

int shardsCheckCommand(const Globals& globals, const ShardsFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        std::cerr << driverCaution(target.app);
        const auto answer =
            askMover(target, flags.forgetStatements ? Words{"check", "forget"} : Words{"check"});
        if (!answer) {
            return failWith(answer.error());
        }
        return reportCheck(
            globals, target, *answer,
            base::boolAt(*answer, "/isSplit") == true
                ? "The schema follows the rules of sharding.\n"
                : "The schema can be split. When every process routes by key: kubectl "
                  "scalableapp shards split " +
                      flags.name + " --yes\n");
    });
}

int shardsSplitCommand(const Globals& globals, const ShardsFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        const auto* ready = api::findCondition(target.app.status.conditions, "Ready");
        if (whyNoShards(target.app).empty() &&
            (ready == nullptr || ready->status != api::kTrue ||
             ready->observedGeneration != target.app.generation)) {
            return complain(flags.name +
                                " is not Ready, so some pods may not route by key yet: see "
                                "`kubectl scalableapp status " +
                                flags.name + "`",
                            kFailed);
        }
        auto answer = askMover(target, {"check"});
        if (answer && hasTablesOfSpec(*target.app.database->sharding, *answer) &&
            passesCheck(*answer)) {
            if (!flags.yes && base::boolAt(*answer, "/isSplit") != true) {
                reportCheck(globals, target, *answer, "");
                return complain(
                    "a split cannot be undone: when every process routes by key, confirm with "
                    "--yes");
            }
            answer = askMover(target, {"split"});
        }
        return answer
                   ? reportCheck(globals, target, *answer,
                                 "The split has begun. To follow it: kubectl scalableapp shards " +
                                     flags.name + "\n")
                   : failWith(answer.error());
    });
}

int shardsDiscardCommand(const Globals& globals, const ShardsFlags& flags) {
    return withMoversAnswer(globals, flags, {"discard"}, [&](const Target&, const auto& answer) {
        std::string text;
        for (const auto& copy : base::arrayAt(answer, "/discarded")) {
            text += "dropping the old copy of " + base::oneLine(base::textAt(copy, "/name")) +
                    " on cluster " + std::to_string(base::intAt(copy, "/cluster").value_or(0)) +
                    "\n";
        }
        std::cout << (globals.output != "text" ? render(answer, globals.output)
                      : text.empty()           ? "no old copy is kept\n"
                                               : text);
        return kOk;
    });
}

int shardsOverwriteCommand(const Globals& globals, const ShardsFlags& flags) {
    return withMoversAnswer(
        globals, flags, {"overwrite", flags.table}, [&](const Target&, const auto& answer) {
            std::cout << (globals.output == "text"
                              ? "the rows of " + flags.table +
                                    " in `app` now replace those in every shard\n"
                              : render(answer, globals.output));
            return kOk;
        });
}

int sqlCommand(const Globals& globals, const ShardsFlags& flags) {
    return withMoversAnswer(
        globals, flags, {"sql", flags.query}, [&](const Target&, const auto& answer) {
            std::cout << (globals.output == "text" ? queryText(answer)
                                                   : render(answer, globals.output));
            int outcome = kOk;
            for (const auto& result : base::arrayAt(answer, "/results")) {
                if (result.contains("error")) {
                    outcome = complain(base::textAt(result, "/database") + ": " +
                                           base::oneLine(base::textAt(result, "/error")),
                                       kFailed);
                }
            }
            return outcome;
        });
}

}  // namespace cli
