#include "plan/rotated_logins.h"

#include "api/common_metadata.h"
#include "api/labels.h"
#include "plan/cache/sets.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/database/bundle.h"
#include "plan/pooler/binding.h"
#include "plan/queue/backlog.h"
#include "plan/stateful/secrets.h"

namespace plan {

std::string rotatedWith(const std::string& purpose) {
    if (purpose == kDatabaseTier || purpose == kPoolerTier) {
        return kDatabaseTier;
    }
    if (purpose == kCacheTier || purpose == kSessions) {
        return kCacheTier;
    }
    return purpose == kQueueTier ? purpose : "";
}

std::string rotationRecordName(const std::string& app, const std::string& tier) {
    return app + "-" + tier + "-rotated";
}

base::Json rotationRecord(const api::ScalableApp& app, const std::string& tier) {
    base::Json metadata{{"name", rotationRecordName(app.name, tier)},
                        {"namespace", app.namespace_}};
    api::addCommonMetadata(app.commonMetadata, metadata);
    metadata["labels"][api::kAppLabel] = app.name;
    metadata["annotations"].update(pruneProtection());
    return {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", std::move(metadata)}};
}

std::set<std::string> visiblyRotatedTiers(const api::ScalableApp& app, const Observed& observed) {
    std::set<std::string> out;
    for (const auto& child : observed.children) {
        if (!annotationOf(child, kSecretChangedAnnotation).empty()) {
            out.insert(rotatedWith(std::string(tierOf(child))));
        }
    }
    out.erase("");
    if (const auto tags = app.database ? primaryTags(clusterOf(app), observed) : std::nullopt;
        tags && tags->rotated) {
        out.insert(kDatabaseTier);
    }
    return out;
}

}  // namespace plan
