#include "chaos/model/seen.h"

#include <algorithm>

#include "chaos/model/kinds.h"

namespace chaos::run {

bool Run::held() const {
    return std::ranges::find(finalizers, kHeldFinalizer) != finalizers.end();
}

std::vector<std::string> ledgersOf(const api::ChaosExperimentSpec& spec) {
    std::vector<std::string> out;
    if (spec.load.writesPerSecond) {
        out.emplace_back(kWrites);
    }
    if (spec.load.messagesPerSecond) {
        out.emplace_back(kMessages);
    }
    return out;
}

const probe::Series* ledgerOf(const Seen& seen, const std::string& view) {
    if (seen.ledgerSeries) {
        for (const auto& one : seen.ledgerSeries->views) {
            if (one.name == view) {
                return &one.series;
            }
        }
    }
    return nullptr;
}

}  // namespace chaos::run
