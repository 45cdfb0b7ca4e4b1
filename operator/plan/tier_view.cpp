#include "plan/tier_view.h"

#include <utility>

namespace plan {

std::vector<TierRow> rowIfReported(const api::AppStatus& status, const std::string& tier,
                                   TierRow row) {
    std::vector<TierRow> out;
    if (status.podCounts().contains(tier)) {
        out.push_back(std::move(row));
    }
    return out;
}

std::vector<TierRow> rowsOfSets(const api::AppStatus& status, const std::string& tier,
                                TierRow (*rowOf)(const std::string& id)) {
    std::vector<TierRow> out;
    for (const auto& set : status.sets) {
        if (set.tier == tier) {
            out.push_back(rowOf(set.id));
        }
    }
    return out;
}

}  // namespace plan
