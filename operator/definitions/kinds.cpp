#include "definitions/kinds.h"

#include <array>
#include <fstream>
#include <sstream>

#include "api/chaos.h"
#include "api/chaos_schedule.h"
#include "api/fields.h"
#include "api/scalable_app.h"
#include "chaos/model/experiment_status.h"
#include "chaos/model/schedule_status.h"
#include "cli/common/yaml.h"
#include "definitions/definition.h"
#include "definitions/slim.h"

namespace definitions {
namespace {

struct KindSource {
    const char* name;
    const char* file;
    base::Json (*describe)(api::Problem&);
    base::Json (*describeStatus)();
    bool nearSizeLimit = false;
};

constexpr auto kKindSources = std::to_array<KindSource>(
    {{"ScalableApp", "scalableapps.yaml", api::describeScalableApp, api::schemaOf<api::AppStatus>,
      true},
     {"ChaosExperiment", "chaosexperiments.yaml", api::describeChaosExperiment,
      api::schemaOf<chaos::ExperimentStatus>},
     {"ChaosSchedule", "chaosschedules.yaml", api::describeChaosSchedule,
      api::schemaOf<chaos::ScheduleStatus>},
     {"ChaosRun", "chaosruns.yaml", api::describeChaosRun, api::schemaOf<chaos::run::Status>}});

}  // namespace

std::string contentOf(const std::filesystem::path& path) {
    std::ostringstream text;
    text << std::ifstream(path).rdbuf();
    return text.str();
}

base::Result<std::vector<Kind>> loadKinds(const std::filesystem::path& tree) {
    const std::filesystem::path folder = "operator/definitions";
    const std::string common = contentOf(tree / folder / "common.yaml");
    std::vector<Kind> kinds;
    api::Problem problem;
    for (const auto& source : kKindSources) {
        auto documents = cli::parseYaml(common + contentOf(tree / folder / source.file));
        if (!documents || documents->size() != 1) {
            return base::fail((folder / source.file).string() + ": " +
                              (documents ? "must hold one document" : documents.error().message));
        }
        auto& part = documents->front().value;
        part.erase("common");
        Kind& kind = kinds.emplace_back();
        kind.name = source.name;
        kind.file = source.file;
        kind.described = source.describe(problem);
        kind.full = definitionOf(part, kind.described);
        kind.full[base::Json::json_pointer(kStatusSchema)].update(source.describeStatus());
        kind.shipped = source.nearSizeLimit ? slimmed(kind.full) : kind.full;
    }
    if (problem.found()) {
        return base::fail(problem.text());
    }
    return kinds;
}

}  // namespace definitions
