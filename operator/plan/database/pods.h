// The database's pods: an unmodified PostgreSQL image, into which an init container brings Patroni.
//
//   base::Json pod = plan::databasePod(app, {.image = "scalableapp-patroni:0.1.0",
//                                            .settings = base::dumpJson(plan::patroniFile(app))});
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/plan.h"

namespace plan {

// What of a pod is the operator's choice and no one's wish: it alone is no reason for a restart.
struct PatroniPart {
    std::string image;
    std::string settings;  // patroni.yml
};

PatroniPart newestPatroni(const api::ScalableApp& app, const Observed& observed);
// Of the template of a StatefulSet that is there.
PatroniPart patroniIn(const base::Json& statefulSet);

base::Json databasePod(const api::ScalableApp& app, const PatroniPart& patroni);

// Of a member's container, with the defaults filled in.
base::Json memberResources(const api::Resources& given);

}  // namespace plan
