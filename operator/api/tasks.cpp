#include "api/tasks.h"

#include <algorithm>
#include <sstream>

#include "api/names.h"
#include "base/cron.h"

namespace api {
namespace {

constexpr int64_t kDay = 86400;

void readCommand(Fields& from, Traits traits, std::vector<std::string>& command,
                 std::vector<std::string>& args) {
    from[traits].texts(
        "command", command, 64, 4096,
        "Command to run in the application's image, instead of its entrypoint. Required "
        "unless `args` is set.");
    traits.alwaysWritten = false;
    from[traits].texts("args", args, 64, 4096,
                       "Arguments to `command`, or to the image's entrypoint.");
    from.rule(!command.empty() || !args.empty(),
              "`command` or `args` must say what is to run, for example `command: [bin/migrate]`",
              {"(has(self.command) && size(self.command) > 0) || "
               "(has(self.args) && size(self.args) > 0)"});
}

void readSettings(Fields& from, Traits traits, TaskSettings& out) {
    readEnv(from[traits], out.env,
            "Environment variables in addition to `spec.env` and `web.env`.");
    readResources(from[traits], out.resources,
                  "Resource requests and limits of the pod. Defaults to `web.resources`.");
    readOverrides(from[traits], out.overrides, kOverridesBesideWeb);
}

void readGuard(Fields& migration, std::optional<MigrationGuard>& out) {
    migration.object(
        "guard", out,
        "Ends a migration that blocks the application, and rolls back one that would break the "
        "statements of the running release.",
        [&](Fields& from, MigrationGuard& guard) {
            from.integer("maxBlockSeconds", guard.maxBlockSeconds, 1, 3600,
                         "How long the migration may make another session wait for a lock.");
            from.text("accept", guard.accept, {1, 512},
                      "An image whose migration is only reported and never stopped. It applies "
                      "while it equals `web.image`.");
        });
}

// As far as the CRD checks it.
bool isSchedule(const std::string& text) {
    std::istringstream words(text);
    std::string word;
    int count = 0;
    while (words >> word) {
        ++count;
    }
    return text.starts_with('@') ? count == 1 : count == 5;
}

}  // namespace

void checkSchedule(Fields& from, const std::string& schedule) {
    from.rule(isSchedule(schedule), "`schedule` must have five fields, for example `0 6 * * *`",
              {"self.matches('^(@[a-z]+|[^ @]+( +[^ ]+){4})$')", "schedule"});
    // Only offline: the operator must not refuse a whole application that the API server accepted.
    if (const auto cron = base::Cron::parse(schedule);
        !cron && isSchedule(schedule) && from.problem().refuseUnknown) {
        from.rule(false, "`schedule` \"" + base::oneLine(schedule) + "\": " + cron.error().message,
                  kCheckedElsewhere);
    }
}

void readMigration(Fields& spec, std::optional<Migration>& out) {
    spec.object("migration", out,
                "Task that runs once before the first pod of each release (a new `web.image` or "
                "command), such as a database schema migration. It uses the web tier's image, "
                "environment, volumes and bindings. Existing pods keep running until it completes. "
                "If it fails, the release stops.",
                [&](Fields& from, Migration& migration) {
                    // An earlier image may lack the program that the present command names. Even an
                    // empty command is recorded, because it shows that the release has a migration.
                    readCommand(from, {.effect = Effect::Program, .alwaysWritten = true},
                                migration.command, migration.args);
                    from[kImmediate].integer(
                        "timeoutSeconds", migration.timeoutSeconds, 1, kDay,
                        "Time after which the migration counts as failed, in seconds.");
                    from[kImmediate].oneOf(
                        "shards", migration.forEachShard, {{"Each", true}, {"Once", false}},
                        "With `database.sharding`: `Each` runs the command for every shard "
                        "and then for `app`, with that database as DATABASE_URL. `Once` "
                        "runs it once, with DATABASE_SHARD_<N>_URL for every shard.");
                    readGuard(from[kImmediate], migration.guard);
                    readSettings(from, kImmediate, migration.settings);
                });
}

void checkGuard(Fields& spec, const std::optional<Migration>& migration, bool ownDatabase) {
    spec.rule(!migration || !migration->guard || ownDatabase,
              "`migration.guard` needs a `database` that the operator runs, because it works "
              "inside the database's pods: remove `migration.guard`",
              {"!has(self.migration) || !has(self.migration.guard) || (has(self.database) && "
               "!has(self.database.external))"});
}

void readJobs(Fields& spec, const std::string& appName, std::vector<Job>& out) {
    spec.list(
        "jobs", out, {.most = 16, .key = "name"},
        "Scheduled jobs. They use the web tier's image, environment, volumes and bindings.",
        [&](Fields& item, Job& job) {
            item.requiredText("name", job.name, {1, kLongestJobNames - 1},
                              "name the job, for example `report`",
                              "Name of the job, used in the names of its objects.");
            item.rule(
                isLabel(job.name),
                "`name` of a job must consist of lower-case letters, digits or '-', and begin "
                "and end with a letter or digit",
                {kLabelCel, "name"});
            item.rule(appName.size() + job.name.size() <= kLongestJobNames, kLongJobNames,
                      kCheckedElsewhere);
            item.requiredText("schedule", job.schedule, {1, 200},
                              "say when it runs, for example `0 6 * * *`",
                              "Cron expression with five fields (minute, hour, day of month, "
                              "month, day of week), such as `0 6 * * MON-FRI`, or one of @yearly, "
                              "@monthly, @weekly, @daily and @hourly.");
            checkSchedule(item, job.schedule);
            item.text(
                "timeZone", job.timeZone, {1, 64},
                "IANA time zone of the schedule, such as `Europe/Berlin`. If unset, usually UTC.");
            readCommand(item, kRelease, job.command, job.args);
            item.alwaysWritten().integer(
                "timeoutSeconds", job.timeoutSeconds, 1, 7 * kDay,
                "Time after which a run is stopped and counts as failed, in seconds. "
                "Includes retries and time spent waiting for a node.");
            item.alwaysWritten().integer(
                "retries", job.retries, 0, 10,
                "Number of times a failed run is retried. Raise it only for a job that "
                "may run again after it has done a part of its work.");
            readSettings(item, kRelease, job.settings);
        });
}

}  // namespace api
