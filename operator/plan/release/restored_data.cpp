#include "plan/release/restored_data.h"

#include <utility>
#include <vector>

#include "base/text.h"
#include "plan/release/history.h"

namespace plan {

std::string programsOnRestoredData(const api::ScalableApp& app) {
    // An application with `spec.copy` gets no warning: it exists to try a release on the data.
    if (!app.database || !app.database->restore || app.copy) {
        return "";
    }
    std::vector<std::string> fields;
    for (const auto& [field, isSet] : {std::pair{"`migration`", app.migration.has_value()},
                                       {"`workers`", !app.workers.empty()},
                                       {"`jobs`", !app.jobs.empty()}}) {
        if (isSet) {
            fields.emplace_back(field);
        }
    }
    if (fields.empty()) {
        return "";
    }
    return base::join(fields, ", ") + " of " + app.web.image +
           " can change the restored data as soon as it is back. If that release is newer than the "
           "data, use the earlier one, or leave these fields out until you have checked the data. "
           "Removing `database.restore` after the restore ends this warning";
}

void warnOfRestoredData(const api::ScalableApp& app, const Observed& observed, TierState& out) {
    auto text = programsOnRestoredData(app);
    if (!text.empty() && releasesUpTo(app, observed).back().number == 1) {
        out.warnings.push_back({.reason = "ProgramsOnRestoredData", .message = std::move(text)});
    }
}

}  // namespace plan
