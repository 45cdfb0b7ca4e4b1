#include "cli/everyday/secret_command.h"

#include <iostream>
#include <set>

#include "api/labels.h"
#include "cli/common/generated_names.h"
#include "cli/common/pod_state.h"
#include "cli/common/target.h"
#include "cli/common/tier_lists.h"
#include "cli/everyday/processes.h"
#include "cli/everyday/secret_values.h"
#include "cli/release/restart_command.h"
#include "kube/encoding.h"
#include "plan/common/annotations.h"
#include "plan/pod/bindings.h"
#include "plan/pod/config.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

using base::Json;

std::string generatedSecretRefusal(const std::string& secret) {
    return "the operator generates the Secret " + secret +
           ": change passwords with `kubectl scalableapp rotate`";
}

bool holdsPassphrase(const api::ScalableApp& app, const std::string& secret) {
    return app.rawSpec && !secret.empty() &&
           (base::viewAt(*app.rawSpec, "/database/backup/encryptionSecretName") == secret ||
            base::viewAt(*app.rawSpec, "/database/restore/from/encryptionSecretName") == secret);
}

base::Result<SecretValues> readSecretValues(const SecretFlags& flags) {
    auto input = readSecretInput(flags.file, flags.key.empty() ? "KEY=VALUE" : flags.key);
    if (input && flags.file.empty()) {
        input = typedValue(*input);
    }
    if (!input) {
        return base::failWith(input.error());
    }
    auto out = flags.key.empty() ? parseAssignments(*input) : SecretValues{{flags.key, *input}};
    // As from a variable that a pipeline has not set.
    if (out && (out->empty() || input->empty())) {
        return base::fail(
            "the input is empty: to set an empty value, give the line KEY= and name no key");
    }
    return out;
}

// Returns the Secret's new resourceVersion. One that the spec names and nobody has created is created.
base::Result<std::string> writeSecretValues(kube::Client& client, const kube::ObjectKey& key,
                                            const SecretValues& values) {
    Json secret{{"apiVersion", "v1"},
                {"kind", "Secret"},
                {"metadata", {{"name", key.name}, {"namespace", key.namespace_}}}};
    for (const auto& [name, value] : values) {
        secret["data"][name] = kube::base64Encode(value);
    }
    auto done = client.get(secretType(), key, {});
    if (done && !labelOf((*done)->json(), api::kTierLabel).empty()) {
        return base::fail(generatedSecretRefusal(key.name));  // for another application
    }
    if (done) {
        done = client.patch(secretType(), key, kube::PatchType::MergePatch, secret, {});
    } else if (done.error().is(kube::ErrorKind::NotFound)) {
        done = client.create(secretType(), secret, {});
    }
    if (!done) {
        return base::fail("Secret " + key.name + ": " + done.error().str());
    }
    return base::textAt((*done)->json(), "/metadata/resourceVersion");
}

// With `watchSecrets`, the operator would restart the pods again unless it finds the new version noted.
Json restartWithSecretVersion(const Json& deployment, const std::string& secret,
                              const std::string& version) {
    auto out = restartPatch("");
    auto noted = plan::annotationOf(deployment, plan::kConfigAnnotation);
    const auto entry = "Secret/" + secret + "=";
    if (const auto at = noted.find(entry); at != std::string::npos) {
        out["metadata"]["annotations"][plan::kConfigAnnotation] =
            noted.replace(at, noted.find(' ', at) - at, entry + version);
    }
    return out;
}

int changeSecretAndRestart(const NamedApp& app, const std::string& secret,
                           const SecretValues& values, int timeoutSeconds) {
    const auto& type = *reconcile::childType("apps/v1", "Deployment");
    const auto deployments =
        app.client.list(type,
                        {.namespace_ = app.key.namespace_,
                         .labelSelector = std::string(api::kAppLabel) + "=" + app.key.name + "," +
                                          selectorOfTiers(programTiers())},
                        {});
    if (!deployments) {
        return complain(deployments.error().str(), kFailed);
    }
    const auto version = writeSecretValues(app.client, {app.key.namespace_, secret}, values);
    if (!version) {
        return complain(version.error().message, kFailed);
    }
    for (const auto& value : values) {
        std::cout << "Secret " << secret << ": " << value.first << " is set\n";
    }
    RolloutGoal goal{.timeoutSeconds = timeoutSeconds};
    for (const auto& item : deployments->items) {
        const auto deployment = item->json();
        if (!plan::secretsOf(deployment.at("spec")).contains(secret)) {
            continue;
        }
        const auto& key = item->meta().key;
        const auto done =
            app.client.patch(type, key, kube::PatchType::MergePatch,
                             restartWithSecretVersion(deployment, secret, *version), {});
        if (!done) {
            return complain(key.name + " still has the old values (" + done.error().str() +
                                "): kubectl scalableapp restart " + app.key.name + " -n " +
                                key.namespace_,
                            kFailed);
        }
        std::cout << "Restarting " << key.name << '\n';
        goal.deployments.push_back(key.name);
    }
    if (goal.deployments.empty()) {
        std::cout << "No running process reads it. New pods get the new values.\n";
        return kOk;
    }
    return followRollout(app, goal);
}

}  // namespace

base::Result<std::string> secretToChange(const api::ScalableApp& app, const std::string& named) {
    const auto generated = generatedNamesOf(app).secrets;
    if (holdsPassphrase(app, named)) {
        return base::fail("the Secret " + named +
                          " has the backups' passphrase, and a change would make them unreadable: "
                          "keep the application's values in another Secret");
    }
    if (generated.contains(named)) {
        return base::fail(generatedSecretRefusal(named));
    }
    std::set<std::string> own;
    for (const auto& process : processTemplates(app)) {
        own.merge(plan::secretsOf(process.second));
    }
    std::erase_if(own, [&](const std::string& one) {
        return generated.contains(one) || holdsPassphrase(app, one);
    });
    if (named.empty() ? own.size() == 1 : own.contains(named)) {
        return named.empty() ? *own.begin() : named;
    }
    if (own.empty()) {
        return base::fail(
            app.name +
            " reads no Secret that this command may change: add `envFrom: [{secretRef: {name: " +
            app.name + "-env}}]` to its spec");
    }
    std::string names;
    for (const auto& one : own) {
        names += " " + one;
    }
    return base::fail("--secret has to name one of the Secrets that " + app.name +
                      " reads:" + names);
}

int secretSetCommand(const Globals& globals, const SecretFlags& flags) {
    if (!flags.key.empty() && !isSecretKey(flags.key)) {
        return complain(kValueAsArgument);
    }
    return withApp(globals, flags.name, [&](const NamedApp& named) {
        const auto app = api::parseScalableApp(named.json, api::UnknownFields::Ignore);
        if (!app) {
            return complain(app.error().message, kFailed);
        }
        const auto secret = secretToChange(*app, flags.secret);
        if (!secret) {
            return complain(secret.error().message, kFailed);
        }
        const auto values = readSecretValues(flags);
        return values ? changeSecretAndRestart(named, *secret, *values, flags.timeoutSeconds)
                      : complain(values.error().message);
    });
}

}  // namespace cli
