#include "plan/recreate/record.h"

#include <algorithm>
#include <array>

#include "plan/common/annotations.h"
#include "plan/common/patches.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

constexpr const char* kRecreateAnnotation = "scalableapp.dev/recreate";
constexpr const char* kRecreatePointer = "/metadata/annotations/scalableapp.dev~1recreate";
constexpr std::array kRecreateStepNames{
    "", "Pulling", "FinishingJobs", "StoppingWorkers", "StoppingWeb", "Migrating", "Starting"};

}  // namespace

const char* nameOf(api::RecreateStep step) {
    return kRecreateStepNames.at(static_cast<size_t>(step));
}

RecreateRecord recreateRecordIn(const Observed& observed) {
    const auto* store = releaseStoreOf(observed);
    const auto text = store == nullptr ? "" : annotationOf(*store, kRecreateAnnotation);
    if (text.empty()) {
        return {};
    }
    const auto stored = base::parseJson(text).valueOr(base::Json::object());
    const auto* step = std::ranges::find(kRecreateStepNames, base::viewAt(stored, "/step"));
    if (step == kRecreateStepNames.end()) {
        return {};
    }
    RecreateRecord out{.step = static_cast<api::RecreateStep>(step - kRecreateStepNames.begin()),
                       .programs = base::textAt(stored, "/programs"),
                       .stoppedAt = base::textAt(stored, "/stoppedAt"),
                       .hasRun = base::boolAt(stored, "/hasRun").value_or(false)};
    if (const auto* counts = base::at(stored, "/webPods")) {
        for (const auto& count : counts->items()) {
            out.webPods[count.key()] = base::intAt(count.value(), "").value_or(0);
        }
    }
    return out;
}

std::optional<Patch> patchToRecord(const RecreateRecord& record, const Observed& observed) {
    const auto* store = releaseStoreOf(observed);
    if (store == nullptr || record == recreateRecordIn(observed)) {
        return std::nullopt;
    }
    base::Json operation{{"op", "remove"}, {"path", kRecreatePointer}};
    if (record.step != api::RecreateStep::None) {
        operation["op"] = "add";
        operation["value"] = base::dumpJson({{"step", nameOf(record.step)},
                                             {"programs", record.programs},
                                             {"stoppedAt", record.stoppedAt},
                                             {"hasRun", record.hasRun},
                                             {"webPods", record.webPods}});
    }
    return patchOf(*store, std::vector<base::Json>(1, operation));
}

}  // namespace plan
