#include "cli/database/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/database/backup_commands.h"
#include "cli/database/import_command.h"
#include "cli/database/restore_command.h"
#include "cli/database/shards_commands.h"
#include "cli/database/switchover_command.h"

namespace cli {

void declareSwitchover(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<SwitchoverFlags>(
        app, line, "switchover", "make another member of the database the primary",
        switchoverCommand);
    addName(*command, flags->name);
    command
        ->add_option("--to", flags->to,
                     "the standby that takes them; default: the one that can at once")
        ->type_name("POD");
    command->add_option("--cluster", flags->cluster, "in this cluster of a sharded database")
        ->type_name("NUMBER");
    command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for it")
        ->check(CLI::Range(1, 3600))
        ->type_name("SECONDS")
        ->capture_default_str();
    addOutput(*command, line.globals);
}

void declareBackup(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("backup", "take, list or discard backups of the database");
    group->require_subcommand(1);
    auto [now, nowFlags] = declareVerb<BackupFlags>(
        *group, line, "now", "take a backup, and wait for it", backupNowCommand);
    addName(*now, nowFlags->name);
    now->add_flag("--full", nowFlags->full, "a full backup, even if an incremental one is due");
    addOutput(*now, line.globals);
    auto [list, listFlags] = declareVerb<BackupFlags>(
        *group, line, "list", "list the backups, and the range of time that they restore",
        backupListCommand);
    addName(*list, listFlags->name);
    addOutput(*list, line.globals);
    auto [discard, discardFlags] = declareVerb<BackupFlags>(
        *group, line, "discard", "delete the backups of an earlier database of this name",
        backupDiscardCommand);
    addName(*discard, discardFlags->name);
    discard->add_flag("--last-sound", discardFlags->lastSound,
                      "instead, the sound backup that is kept past the retention");
    discard->add_flag("-y,--yes", discardFlags->yes, "confirm the deletion");
    addOutput(*discard, line.globals);
}

void declareShards(CLI::App& app, CommandLine& line) {
    auto* group =
        app.add_subcommand("shards", "show the shards with their cluster, size, load and moves");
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
    auto [check, checkFlags] =
        declare(*group, "check", "list what the schema and the statements have to change",
                shardsCheckCommand);
    check->add_flag("--forget-statements", checkFlags->forgetStatements,
                    "count the statements listed so far only if they run again");
    auto [split, splitFlags] =
        declare(*group, "split", "start to move the rows of `sharding.tables` to the shards",
                shardsSplitCommand);
    split->add_flag("-y,--yes", splitFlags->yes, "confirm the split, which cannot be undone");
    declare(*group, "discard", "drop old copies that could not be compared", shardsDiscardCommand);
    auto [overwrite, overwriteFlags] =
        declare(*group, "overwrite", "replace the shards' rows of a copied table by those in `app`",
                shardsOverwriteCommand);
    overwrite->add_option("table", overwriteFlags->table, "one of `sharding.copiedTables`")
        ->required()
        ->type_name("TABLE");
    auto [sql, flags] = declare(app, "sql", "run a read-only query on every shard", sqlCommand);
    sql->add_option("query", flags->query, "one SELECT")->required()->type_name("QUERY");
    sql->add_flag("--all-shards")
        ->description("run it on each shard; for one, use psql --shard")
        ->required();
}

void declareRestore(CLI::App& app, CommandLine& line) {
    auto [command, flags] = declareVerb<RestoreFlags>(
        app, line, "restore", "print the manifest of a new application with the data of a backup",
        restoreCommand);
    // The argument is called `source`, as newer CLI11 versions treat `name` and --name as a clash.
    command->add_option("source", flags->name, "the ScalableApp")->required()->type_name("NAME");
    command->add_option("--time", flags->time, "the moment to restore; default: the latest")
        ->type_name("RFC3339");
    command->add_option("--name", flags->newName, "of the new ScalableApp; default: NAME-restored")
        ->type_name("NEW");
    command
        ->add_option("--repository", flags->repository,
                     "a folder of `backup list`; default: its own")
        ->type_name("UID");
    command->add_flag("--swap", flags->swap,
                      "the complete manifest, to take the place of the original");
    command->add_flag("--allow-damaged", flags->allowDamaged,
                      "use a backup with damaged pages if no sound one reaches that moment");
    command->add_option("-f,--filename", flags->file, "its manifest, if the application is gone")
        ->type_name("FILE");
    addOutput(*command, line.globals);
}

void declareImport(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("import", "finish or cancel the import of a database");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ImportFlags&), const char* aboutLoss) {
        auto [command, flags] = declareVerb<ImportFlags>(*group, line, name, about, run);
        addName(*command, flags->name);
        command->add_option("--timeout", flags->timeoutSeconds, "seconds to wait for it")
            ->check(CLI::Range(1, 3600))
            ->type_name("SECONDS")
            ->capture_default_str();
        command->add_flag("--accept-loss", flags->acceptLoss, aboutLoss);
        addOutput(*command, line.globals);
    };
    declare("cutover", "close the source, and move the application to the copy", cutoverCommand,
            "if the source is lost, use the copy without the writes that it lacks");
    declare("cancel", "delete the copy, and clean up the source", cancelImportCommand,
            "even if the source is lost, and the copy may be the only one");
}

}  // namespace cli
