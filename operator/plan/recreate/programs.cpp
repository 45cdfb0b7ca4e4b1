#include "plan/recreate/programs.h"

#include <algorithm>

#include "plan/common/annotations.h"
#include "plan/diff.h"
#include "plan/recreate/record.h"
#include "plan/release/candidate.h"
#include "plan/release/release_record.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// Returns a hash of the settings of each program: the web pods, each worker and the migration. Jobs
// need no hash: they use the web pods' image and environment, and a job's runs never overlap.
Json programHashes(const ScalableApp& app) {
    auto out = Json::object();
    const auto settings = releaseSettings(app);
    for (const auto& setting : settings.items()) {
        const std::string& path = setting.key();
        const auto dot = path.rfind('.');
        if (effectOfSetting(path) >= api::Effect::Program) {
            out[dot == std::string::npos ? "web" : path.substr(0, dot)][path] = setting.value();
        }
    }
    for (auto& program : out) {
        program = intentHash(program);
    }
    return out;
}

// Whether the programs of two releases (results of programHashes()) must not run together, as when
// a program has changed. A worker that is only added or only dropped is no conflict. Adding one and
// dropping another is a conflict, because it may be the same worker under a new name.
bool programsConflict(const Json& before, const Json& after) {
    const auto lacksWorkerOf = [](const Json& one, const Json& other) {
        return std::ranges::any_of(other.items(), [&](const auto& program) {
            return program.key().starts_with("workers.") && !one.contains(program.key());
        });
    };
    for (const auto& program : after.items()) {
        if (before.contains(program.key()) ? before.at(program.key()) != program.value()
                                           : program.key() == "migration") {
            return true;
        }
    }
    return lacksWorkerOf(before, after) && lacksWorkerOf(after, before);
}

bool webPodsHaveOtherImage(const ScalableApp& spec, const Observed& observed) {
    return std::ranges::any_of(liveWebDeployments(observed), [&](const Json* deployment) {
        return base::viewAt(*deployment, "/spec/template/spec/containers/0/image") !=
               spec.web.image;
    });
}

}  // namespace

std::string programsText(const ScalableApp& app) {
    return base::dumpJson(programHashes(app));
}

bool interruptsFor(const ScalableApp& before, const ScalableApp& after) {
    return (before.web.recreates || after.web.recreates) &&
           programsConflict(programHashes(before), programHashes(after));
}

bool interruptsServingRelease(const ScalableApp& spec, const Observed& observed) {
    const auto* store = releaseStoreOf(observed);
    const auto text = store == nullptr ? "" : annotationOf(*store, kServingAnnotation);
    const auto hashes = store == nullptr ? "" : annotationOf(*store, kProgramsAnnotation);
    // Return early if `Recreate` is not in use, because parsing the stored spec is slow.
    if (!spec.web.recreates && hashes.empty() && !text.contains(R"("rollout":"Recreate")") &&
        recreateRecordIn(observed).step < api::RecreateStep::StoppingWeb) {
        return false;
    }
    if (!text.empty() && text == servingReleaseText(spec)) {
        return false;
    }
    if (const auto serving = servingReleaseIn(store)) {
        return programsConflict(programHashes(*serving), programHashes(spec));
    }
    if (const auto stored = base::parseJson(hashes); stored && stored->is_object()) {
        return programsConflict(*stored, programHashes(spec));
    }
    return webPodsHaveOtherImage(spec, observed);
}

}  // namespace plan
