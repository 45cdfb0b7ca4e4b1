#include "plan/database/external.h"

#include "plan/database/names.h"

namespace plan {
namespace {

using api::ScalableApp;

bool usesExternal(const ScalableApp& app) {
    return app.externalDatabase.has_value();
}

TierIntents noIntents(const ScalableApp&, const Observed&) {
    return {};
}

// An external database always counts as serving, because the operator can neither read its login
// Secret nor run SQL. A missing Secret shows up in the status of the application's pods.
TierState externalState(const ScalableApp& app, const Observed&) {
    const auto& secret = app.externalDatabase->secretName;
    TierState out;
    out.serving = true;
    out.settled = true;
    out.progress = "bound to the Secret " + secret + ", whose login is not checked";
    out.summary.externalDatabase.edit().secretName = secret;
    return out;
}

std::vector<Binding> secretBindings(const ScalableApp& app) {
    return externalBindings(*app.externalDatabase);
}

}  // namespace

std::vector<Binding> externalBindings(const api::ExternalDatabase& external) {
    const auto& readOnly = external.readOnlySecretName;
    return {{.type = kDatabaseTier,
             .secret = external.secretName,
             .environment = {{"DATABASE_URL", "uri"}}},
            {.type = kDatabaseTier,
             .secret = readOnly.empty() ? external.secretName : readOnly,
             .environment = {{"DATABASE_RO_URL", "uri"}},
             .mounted = false}};
}

Tier externalDatabaseTier() {
    return {.name = "externalDatabase",
            .condition = "DatabaseBound",
            .field = "database.external",
            .wanted = usesExternal,
            .intents = noIntents,
            .state = externalState,
            .bindings = secretBindings};
}

}  // namespace plan
