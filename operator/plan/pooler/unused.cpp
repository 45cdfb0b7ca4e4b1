#include <algorithm>
#include <string>
#include <vector>

#include "plan/database/bundle.h"
#include "plan/pooler/binding.h"

namespace plan {
namespace {

// Collects which database addresses, direct or pooled, the settings of one process refer to.
class NamedAddresses {
  public:
    explicit NamedAddresses(const api::ScalableApp& app) : app_(app) {}

    void addShared() {
        addVariables(app_.env);
        addSources(app_.envFrom);
    }

    void addProcess(const auto& process) {
        addContainer(process, process.parts.envFrom);
        for (const auto& volume : process.parts.volumes) {
            addSecret(volume.secret);
        }
        for (const auto& sidecar : process.parts.sidecars) {
            addContainer(sidecar, sidecar.envFrom);
        }
    }

    void addVariables(const std::vector<api::EnvVar>& variables) {
        for (const auto& variable : variables) {
            const auto value = variable.value.value_or("");
            addText(value);
            isDirect_ |= variable.name == "DATABASE_URL" && value.contains("DATABASE_DIRECT_URL");
            // A variable such as Prisma's DIRECT_URL does not count as bypassing the pooler,
            // because the application uses it in addition to DATABASE_URL.
            if (const auto& from = variable.secretKeyRef;
                from && !variable.name.contains("DIRECT_") &&
                (from->key == "host" || from->key.ends_with("uri"))) {
                addSecret(from->name);
            }
        }
    }

    // Whether the process refers only to the database's direct address. A process that refers to no
    // address is assumed to use the pooler, through DATABASE_URL.
    bool bypassesPooler() const { return isDirect_ && !isPooled_; }

  private:
    void addContainer(const auto& container, const std::vector<api::EnvSource>& sources) {
        addVariables(container.env);
        addSources(sources);
        for (const auto* words : {&container.command, &container.args}) {
            for (const auto& word : *words) {
                addText(word);
            }
        }
    }

    void addSources(const std::vector<api::EnvSource>& sources) {
        for (const auto& source : sources) {
            addSecret(source.secret);
        }
    }

    void addSecret(const std::string& name) {
        isDirect_ |= name == app_.name + "-" + kDatabaseTier;
        isPooled_ |= name == poolerName(app_);
    }

    void addText(const std::string& text) {
        isDirect_ |= text.contains(databaseWriteName(app_));
        isPooled_ |= text.contains(poolerName(app_)) || text.contains("DATABASE_URL") ||
                     text.contains("DATABASE_RO_URL") || text.contains("/bindings/database");
    }

    const api::ScalableApp& app_;
    bool isDirect_ = false;
    bool isPooled_ = false;
};

}  // namespace

std::string unusedPoolerProblem(const api::ScalableApp& app) {
    // A sharded database always uses its pooler, because shards are reached only through it.
    if (!app.database || !app.database->pooler || app.database->sharding) {
        return "";
    }
    NamedAddresses shared(app);
    shared.addShared();
    auto web = shared;
    web.addProcess(app.web);
    const auto workerBypasses = [&](const api::Worker& worker) {
        auto own = shared;
        own.addProcess(worker);
        return worker.withoutBindings || own.bypassesPooler();
    };
    const auto jobBypasses = [&](const auto& job) {
        auto own = web;
        own.addVariables(job.settings.env);
        return own.bypassesPooler();
    };
    if (!web.bypassesPooler() || !std::ranges::all_of(app.workers, workerBypasses) ||
        !std::ranges::all_of(app.jobs, jobBypasses)) {
        return "";
    }
    return "no process seems to use the pooler, because each has the database's direct address in "
           "its settings: take the address and the login from the Secret " +
           poolerName(app) + " instead of " + app.name + "-database, or remove `database.pooler`";
}

}  // namespace plan
