#include "cli/restore_command.h"

#include <iostream>

#include "base/clock.h"
#include "cli/lookup.h"
#include "cli/manifest.h"
#include "plan/backup/repository.h"

namespace cli {
namespace {

using base::Json;
using base::textAt;

// The status's `latest` may be five minutes old, so only the members check the upper end.
std::string timeProblem(const api::ScalableApp& app, const std::string& time) {
    base::WallTime target;
    if (time.empty()) {
        return "";
    }
    if (!base::parseTime(time, target)) {
        return "--time " + time + " is not a time with a zone: write it as 2027-01-31T09:30:00Z";
    }
    base::WallTime bound;
    const auto earliest = textAt(app.lastStatus, "/backup/earliest");
    if (base::parseTime(earliest, bound) && target < bound) {
        return "--time " + time + " is before the first backup: use " + earliest + " or later";
    }
    for (const auto& gap : base::arrayAt(app.lastStatus, "/backup/gaps")) {
        if (base::parseTime(textAt(gap, "/from"), bound) && target > bound &&
            (!base::parseTime(textAt(gap, "/to"), bound) || target < bound)) {
            return "--time " + time + " is in a gap of the WAL archive: use " +
                   textAt(gap, "/from") + " or earlier";
        }
    }
    return "";
}

Json sourceOf(const Json& object, const api::ScalableApp& app, const api::Backup& backup) {
    if (!backup.s3) {
        return {{"application", app.name}};
    }
    Json bucket = object.at("spec").at("database").at("backup").at("s3");
    bucket["path"] = plan::bucketPath(app, *backup.s3);
    return {{"s3", std::move(bucket)}, {"encryptionSecretName", backup.encryptionSecretName}};
}

std::string stepsFor(const api::ScalableApp& app, const Json& manifest) {
    const auto name = textAt(manifest, "/metadata/name");
    const auto in = " -n " + app.namespace_;
    return "# Restores the database of " + app.name +
           " into a new application, which has no web pods, workers or jobs yet.\n"
           "# 1. Apply this manifest, and wait:\n"
           "#      kubectl wait --for=condition=DatabaseReady scalableapp/" +
           name + in +
           " --timeout=2h\n"
           "# 2. Check the data:\n"
           "#      kubectl scalableapp psql " +
           name + in +
           "\n"
           "# To copy back only some tables, use pg_dump, and then delete " +
           name +
           " and its PVCs. To swap:\n"
           "# 3. In the manifest of " +
           app.name +
           ", set web.replicas to 0 and remove web.autoscaling, workers, jobs and\n"
           "#    loadBalancer. Writes to " +
           app.name + " after the restored moment are not in " + name +
           ".\n"
           "# 4. Apply the original manifest under the name " +
           name +
           ", with the `database` below.\n"
           "# 5. Delete " +
           app.name + " when you no longer need its data. Its backups are not deleted.\n";
}

int print(const Globals& globals, const Json& object, const api::ScalableApp& app,
          const RestoreFlags& flags) {
    auto manifest = restoreManifest(object, app, flags);
    if (!manifest) {
        return complain(manifest.error().message, kFailed);
    }
    std::cout << (globals.output == "text" ? stepsFor(app, *manifest) + render(*manifest, "yaml")
                                           : render(*manifest, globals.output));
    return kOk;
}

int printFromFile(const Globals& globals, const RestoreFlags& flags) {
    const auto found = readManifests({flags.file}, globals.namespace_);
    if (found.unreadable) {
        return complain(*found.unreadable);
    }
    if (!found.errors.empty()) {
        return complain(found.errors.front(), kFailed);
    }
    for (const auto& manifest : found.apps) {
        if (manifest.app.name == flags.name) {
            return print(globals, manifest.object, manifest.app, flags);
        }
    }
    return complain(
        flags.file + " has no ScalableApp \"" + flags.name + "\": name one of those in it",
        kFailed);
}

}  // namespace

base::Result<Json> restoreManifest(const Json& object, const api::ScalableApp& app,
                                   const RestoreFlags& flags) {
    if (!app.database || !app.database->backup) {
        return base::fail(app.name + " has no `database.backup`, so there is nothing to restore");
    }
    if (auto problem = timeProblem(app, flags.time); !problem.empty()) {
        return base::fail(problem);
    }
    const auto& given = object.at("spec");
    Json spec{{"web", {{"image", app.web.image}, {"replicas", 0}}},
              {"database", given.at("database")}};
    if (given.contains("zones")) {
        spec["zones"] = given.at("zones");
    }
    spec["database"].erase("import");
    spec["database"].erase("upgradeTo");
    spec["database"]["restore"] = {{"from", sourceOf(object, app, *app.database->backup)}};
    if (!flags.time.empty()) {
        spec["database"]["restore"]["targetTime"] = flags.time;
    }
    Json out{{"apiVersion", api::kApiVersion},
             {"kind", api::kKind},
             {"metadata",
              {{"name", flags.newName.empty() ? app.name + "-restored" : flags.newName},
               {"namespace", app.namespace_}}},
             {"spec", std::move(spec)}};
    if (auto checked = api::parseScalableApp(out); !checked) {
        return base::fail(checked.error().message + "; check --name and --time");
    }
    return out;
}

int restoreCommand(const Globals& globals, const RestoreFlags& flags) {
    if (!flags.file.empty()) {
        return printFromFile(globals, flags);
    }
    return withApp(globals, flags.name, [&](const NamedApp& named) {
        auto app = api::parseScalableApp(named.json, api::UnknownFields::Ignore);
        return app ? print(globals, named.json, *app, flags)
                   : complain(app.error().message, kFailed);
    });
}

}  // namespace cli
