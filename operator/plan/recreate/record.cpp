#include "plan/recreate/record.h"

#include "plan/common/annotations.h"
#include "plan/common/patches.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

constexpr const char* kRecreateAnnotation = "scalableapp.dev/recreate";
constexpr const char* kRecreatePointer = "/metadata/annotations/scalableapp.dev~1recreate";

}  // namespace

RecreateRecord recreateRecordIn(const Observed& observed) {
    const auto* store = releaseStoreOf(observed);
    const auto text = store == nullptr ? "" : annotationOf(*store, kRecreateAnnotation);
    if (text.empty()) {
        return {};
    }
    const auto stored = base::parseJson(text).value_or(base::Json::object());
    const auto step = api::parseWord<api::RecreateStep>(base::viewAt(stored, "/step"));
    if (!step) {
        return {};
    }
    RecreateRecord out{.step = step,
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
    if (record.step) {
        operation["op"] = "add";
        operation["value"] = base::dumpJson({{"step", api::word(record.step)},
                                             {"programs", record.programs},
                                             {"stoppedAt", record.stoppedAt},
                                             {"hasRun", record.hasRun},
                                             {"webPods", record.webPods}});
    }
    return patchOf(*store, std::vector<base::Json>(1, operation));
}

}  // namespace plan
