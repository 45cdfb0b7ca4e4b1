#include <format>
#include <string>
#include <utility>
#include <vector>

#include "api/selection.h"
#include "plan/release/release_record.h"

namespace plan {
namespace {

using base::Json;

Json dataTiersInSpec(const api::ScalableApp& app) {
    auto out = Json::array();
    for (const auto& [name, present] : {std::pair{"database", app.database || app.externalDatabase},
                                        {"cache", app.cache.has_value()},
                                        {"queue", app.queue.has_value()},
                                        {"bucket", app.bucket.has_value()}}) {
        if (present) {
            out.push_back(name);
        }
    }
    return out;
}

void addProgramSettings(const std::string& program, const Json& fields, Json& out) {
    for (const auto& field : fields.items()) {
        out[std::format("{}.{}", program, field.key())] = field.value();
    }
}

// Records pull secrets separately from `overrides`, because changing them starts no release.
void addPullSecretSettings(const std::string& program, const api::Overrides& overrides, Json& out) {
    for (const auto& name : overrides.imagePullSecrets) {
        out[std::format("{}.imagePullSecrets", program)].push_back({{"name", name}});
    }
}

}  // namespace

Json releaseSettings(const api::ScalableApp& app) {
    static const api::Selection kRecorded([](const api::Field& field) {
        const auto effect = field.traits.effect;
        return effect >= api::Effect::Release || effect == api::Effect::Count;
    });
    const auto spec = kRecorded.write(app);
    auto out = spec;
    for (const char* program : {"web", "workers", "jobs", "migration"}) {
        out.erase(program);
    }
    if (auto tiers = dataTiersInSpec(app); !tiers.empty()) {
        out[release_fact::kTiers] = std::move(tiers);
    }
    addProgramSettings("web", spec.at("web"), out);
    for (const char* list : {"workers", "jobs"}) {
        for (const auto& program : base::arrayAt(spec, std::format("/{}", list))) {
            addProgramSettings(std::format("{}.{}", list, base::viewAt(program, "/name")), program,
                               out);
        }
    }
    for (const auto& worker : app.workers) {
        addPullSecretSettings("workers." + worker.name, worker.overrides, out);
    }
    for (const auto& job : app.jobs) {
        addPullSecretSettings("jobs." + job.name, job.settings.overrides, out);
    }
    addProgramSettings("migration", spec.value("migration", Json::object()), out);
    return out;
}

}  // namespace plan
