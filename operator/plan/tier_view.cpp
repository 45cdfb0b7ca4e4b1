#include "plan/tier_view.h"

#include <utility>

#include "base/json.h"

namespace plan {

std::vector<TierRow> rowIfReported(const base::Json& app, const std::string& tier, TierRow row) {
    std::vector<TierRow> out;
    if (base::at(app, "/status/" + tier) != nullptr) {
        out.push_back(std::move(row));
    }
    return out;
}

std::vector<TierRow> rowsOfSets(const base::Json& app, const std::string& tier,
                                TierRow (*rowOf)(const std::string& id)) {
    std::vector<TierRow> out;
    for (const auto& set : base::arrayAt(app, "/status/sets")) {
        if (base::textAt(set, "/tier") == tier) {
            out.push_back(rowOf(base::textAt(set, "/id")));
        }
    }
    return out;
}

}  // namespace plan
