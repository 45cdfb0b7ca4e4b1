#include "cli/plan/plan_command.h"

#include <algorithm>
#include <iostream>

#include "base/clock.h"
#include "base/json.h"
#include "base/text.h"
#include "cli/common/last_applied.h"
#include "cli/common/lookup.h"
#include "cli/common/manifest.h"
#include "cli/database/shards_view.h"
#include "cli/plan/as_applied.h"
#include "cli/plan/ceilings.h"
#include "cli/plan/changes.h"
#include "cli/plan/empty_fields.h"
#include "cli/plan/steps.h"
#include "plan/adoption.h"
#include "plan/backup/volume.h"
#include "plan/bucket/address.h"
#include "plan/common/children.h"
#include "plan/common/exporter.h"
#include "plan/common/network_policy.h"
#include "plan/database/names.h"
#include "plan/default_images.h"
#include "plan/plan.h"
#include "plan/proxy_policies.h"
#include "plan/release/restored_data.h"
#include "plan/wiring.h"
#include "reconcile/environment.h"
#include "reconcile/observe.h"
#include "reconcile/resources.h"

namespace cli {
namespace {

// An owner that has no UID yet, or a namespace that nobody named, is not worth printing.
base::Json printable(base::Json object, const base::Json& app) {
    auto& metadata = object["metadata"];
    if (base::at(app, "/metadata/uid") == nullptr) {
        metadata.erase("ownerReferences");
    }
    if (base::at(app, "/metadata/namespace") == nullptr) {
        metadata.erase("namespace");
    }
    return object;
}

int printObjects(const std::vector<Manifest>& apps, const std::string& output) {
    base::Json items = base::Json::array();
    int outcome = kOk;
    for (const auto& manifest : apps) {
        auto objects = plan::objectsOf(manifest.app);
        for (const auto& intent : objects.intents) {
            items.push_back(printable(intent.object, manifest.object));
        }
        for (const auto& refusal : objects.refusals) {
            outcome = complain(manifest.app.name + ": " + refusal, kFailed);
        }
    }
    if (output == "json") {
        std::cout << render({{"apiVersion", "v1"}, {"kind", "List"}, {"items", items}}, output);
        return outcome;
    }
    for (const auto& item : items) {
        std::cout << "---\n" << render(item, output);
    }
    return outcome;
}

// --- the difference to a cluster

std::string patroniImageIn(const base::Json& statefulSet) {
    for (const auto& [list, name] : {std::pair{"initContainers", plan::kInstallContainer},
                                     std::pair{"containers", plan::kExporterContainer}}) {
        for (const auto& container :
             base::arrayAt(statefulSet, std::string("/spec/template/spec/") + list)) {
            if (base::textAt(container, "/name") == name) {
                return base::textAt(container, "/image");
            }
        }
    }
    return "";
}

// How the operator was started is not known here: what it made tells.
reconcile::ExposureSettings settingsSeen(const std::vector<base::Json>& children) {
    reconcile::ExposureSettings out;
    out.metricsReaders = plan::metricsReadersSeen(children);
    out.scrapers = plan::scrapersSeen(children);
    for (const auto& child : children) {
        auto text = [&](const char* pointer) {
            return base::stringAt(child, pointer).value_or("");
        };
        auto kind = text("/kind");
        if (kind == "Ingress") {
            out.ingressClass = text("/spec/ingressClassName");
        } else if (kind == "Gateway") {
            out.gatewayClass = text("/spec/gatewayClassName");
            for (const auto& listener : base::arrayAt(child, "/spec/listeners")) {
                (base::viewAt(listener, "/protocol") == "HTTPS" ? out.gateway.httpsPort
                                                                : out.gateway.httpPort) =
                    base::intAt(listener, "/port").value_or(0);
            }
        } else if (kind == "StatefulSet" && plan::tierOf(child) == plan::kBucketTier) {
            out.bucketImage = text("/spec/template/spec/containers/0/image");
        } else if (kind == "StatefulSet" && !patroniImageIn(child).empty()) {
            out.patroniImage = patroniImageIn(child);
        } else if (kind == "NetworkPolicy" && !plan::operatorNamespaceIn(child).empty()) {
            out.operatorNamespace = plan::operatorNamespaceIn(child);
        } else if (kind == "HTTPRoute" && !text("/spec/parentRefs/0/namespace").empty()) {
            out.sharedGateway =
                text("/spec/parentRefs/0/namespace") + "/" + text("/spec/parentRefs/0/name");
        }
        out.gateway.routeTimeouts |= base::at(child, "/spec/rules/0/timeouts") != nullptr;
    }
    return out;
}

// Those that have the name of one that is wanted, whoever's they are.
kube::ApiResult<LiveObjects> liveObjects(kube::Client& client, const Steps& steps,
                                         const kube::Meta& app) {
    LiveObjects out;
    for (const auto* object : steps.objects()) {
        const auto* type = reconcile::childType(base::stringAt(*object, "/apiVersion").value_or(""),
                                                base::stringAt(*object, "/kind").value_or(""));
        auto identity = identityOf(*object);
        if (type == nullptr || out.contains(identity)) {
            continue;
        }
        auto name = base::stringAt(*object, "/metadata/name").value_or("");
        auto live = client.get(*type, {app.key.namespace_, name}, {});
        if (!live && !live.error().is(kube::ErrorKind::NotFound)) {
            return base::failWith(live.error());
        }
        if (live) {
            bool ours = reconcile::ownershipOf((*live)->meta(), app) == reconcile::Ownership::Ours;
            out[identity] = {.object = (*live)->json(), .ours = ours};
        }
    }
    return out;
}

// Those that their owners have given to the app are compared like its own. False: there is none.
bool takeGiven(const std::string& app, LiveObjects& objects, plan::Observed& seen) {
    bool any = false;
    for (auto& [identity, live] : objects) {
        if (!live.ours && plan::isGivenTo(live.object, app)) {
            live.ours = true;
            seen.children.push_back(live.object);
            any = true;
        }
    }
    return any;
}

// Of the errors of a dry run only those count that tell of the object: rights on it, or a kind that
// is not there, are the operator's to have.
bool refuses(const kube::ApiError& error) {
    bool ofObject = error.is(kube::ErrorKind::Invalid) || error.is(kube::ErrorKind::BadRequest) ||
                    error.message.find("not declared in schema") != std::string::npos;
    // The operator makes such an object anew.
    bool replaced = error.message.find("immutable") != std::string::npos ||
                    error.message.find("updates to statefulset spec") != std::string::npos;
    bool nowhere = error.is(kube::ErrorKind::NotFound) && error.message.starts_with("namespaces ");
    return (ofObject && !replaced) || nowhere;
}

// As it would be applied: without what a server has added to it.
base::Json bare(const base::Json& object, const std::string& namespace_) {
    base::Json out{{"apiVersion", object.value("apiVersion", "")},
                   {"kind", object.value("kind", "")},
                   {"metadata", {{"namespace", namespace_}}}};
    for (const char* field : {"name", "labels", "annotations"}) {
        if (object.at("metadata").contains(field)) {
            out["metadata"][field] = object.at("metadata").at(field);
        }
    }
    for (const auto& [field, value] : object.items()) {
        if (field != "metadata" && field != "status") {
            out[field] = value;
        }
    }
    return out;
}

// As the server would judge `kubectl apply`. Our own apply leaves fields of the former manifest
// beside the new ones, which may exclude each other: then the whole object is tried. `live`: as it
// is, or an empty object.
kube::ApiResult<kube::ObjectPtr> tryApp(kube::Client& dryRun, const Manifest& manifest,
                                        const base::Json& live) {
    auto app =
        dryRun.apply(reconcile::scalableApps(), bare(manifest.object, manifest.app.namespace_), {});
    if (app || !app.error().is(kube::ErrorKind::Invalid) || live.empty()) {
        return app;
    }
    auto whole = live;
    whole["spec"] = manifest.object.at("spec");
    return dryRun.update(reconcile::scalableApps(), whole, {});
}

// The API server's schema and its admission know better than any plan what they take.
void askServer(kube::Client& dryRun, const Manifest& manifest, const base::Json& live,
               const Steps& steps, std::vector<Change>& changes) {
    const auto& namespace_ = manifest.app.namespace_;
    auto app = tryApp(dryRun, manifest, live);
    if (!app && refuses(app.error())) {
        changes.insert(changes.begin(), refusalOf(manifest.app.name, app.error().message));
        return;
    }
    for (auto& change : changes) {
        if (change.action != Action::Make && change.action != Action::Change) {
            continue;
        }
        for (const auto* object : steps.objects()) {
            const auto* type = reconcile::childType(base::textAt(*object, "/apiVersion"),
                                                    base::textAt(*object, "/kind"));
            if (type == nullptr || identityOf(*object) != change.kind + "/" + change.name) {
                continue;
            }
            auto answer = dryRun.apply(*type, bare(*object, namespace_), {});
            if (!answer && refuses(answer.error())) {
                change.action = Action::Refuse;
                change.effect = answer.error().message;
                break;
            }
        }
    }
}

kube::ApiResult<std::vector<Change>> compareAll(kube::Client& client, kube::Client& dryRun,
                                                Manifest manifest, bool byKubectl) {
    kube::Meta meta;
    meta.key = {manifest.app.namespace_, manifest.app.name};
    auto live = client.get(reconcile::scalableApps(), meta.key, {});
    if (!live && !live.error().is(kube::ErrorKind::NotFound)) {
        return base::failWith(live.error());
    }
    plan::Observed seen;
    base::Json before = live ? (*live)->json() : base::Json::object();
    if (live) {
        meta = (*live)->meta();
        manifest.object["spec"] =
            specAsApplied(withLastApplied(client, reconcile::scalableApps(), meta.key, before),
                          manifest.object, byKubectl);
        auto app = api::parseScalableApp(manifest.object, api::UnknownFields::Ignore);
        if (!app) {
            return std::vector<Change>{refusalOf(manifest.app.name, app.error().message)};
        }
        manifest.app = std::move(app).value();
        manifest.app.namespace_ = meta.key.namespace_;
        manifest.app.uid = meta.uid;
        manifest.app.platform = api::platformOf(before);
        if (const auto* shards = base::at(before, "/status/sharding")) {
            manifest.app.remember({{"sharding", *shards}});
        }
        auto found = childrenOf(client, meta);
        if (!found) {
            return base::failWith(found.error());
        }
        seen.children = std::move(*found);
    }
    const auto images = plan::imagesSeen(before, seen.children);
    plan::useDefaultImages(manifest.app, manifest.object, images);
    plan::useFullImageNames(manifest.app, manifest.object, seen.children, images.registry);
    reconcile::EnvironmentReader reader(client, settingsSeen(seen.children), base::systemClock());
    seen.now = base::systemClock().wall();
    auto environment = reader.look(manifest.app, before, {});
    if (!environment) {
        return base::failWith(environment.error());
    }
    seen.environment = std::move(environment).value();
    auto steps = stepsOf(manifest.app, seen);
    auto objects = liveObjects(client, steps, meta);
    if (!objects) {
        return base::failWith(objects.error());
    }
    if (takeGiven(manifest.app.name, *objects, seen)) {
        steps = stepsOf(manifest.app, seen);
    }
    auto changes = changesOf(manifest.app, steps, seen, *objects);
    askServer(dryRun, manifest, before, steps, changes);
    if (manifest.app.database && manifest.app.database->sharding) {
        std::ranges::move(shardMoves(manifest.app), std::back_inserter(changes));
    }
    return changes;
}

// A dry run cannot create the namespace that the file begins with.
void allowForNewNamespaces(const Manifests& manifests, std::vector<Change>& changes) {
    for (const auto& document : manifests.others) {
        const auto missing =
            "namespaces \"" + base::textAt(document, "/metadata/name") + "\" not found";
        std::erase_if(changes, [&](const Change& one) {
            return base::viewAt(document, "/kind") == "Namespace" && one.kind == api::kKind &&
                   one.effect == missing;
        });
    }
}

std::string previewText(const std::string& title, std::vector<Change> changes) {
    for (auto& change : changes) {
        if (change.effect == kFailedMigrationStays) {
            change.action = Action::Make;
            change.effect = "runs the migration again";
        }
    }
    std::erase_if(changes, [](const Change& one) { return one.action == Action::Keep; });
    return text(title, changes) + (changes.empty() ? "  no object changes\n" : "");
}

// `ofOthers`: null for `plan --diff`.
int printDifferences(const Globals& globals, const Manifests& manifests,
                     const std::vector<Change>* ofOthers, bool showValues) {
    const bool isPreview = ofOthers != nullptr;
    auto session = connect(globals);
    auto dryRun = connectToTry(globals);
    if (!session || !dryRun) {
        return complain((session ? dryRun : session).error().message);
    }
    base::Json all = base::Json::array();
    int outcome = kOk;
    auto others = isPreview ? *ofOthers : std::vector<Change>();
    for (auto manifest : manifests.apps) {
        if (base::at(manifest.object, "/metadata/namespace") == nullptr) {
            manifest.app.namespace_ = session->namespace_;
        }
        auto changes = compareAll(*session->client, *dryRun->client, manifest, isPreview);
        if (!changes && isPreview && changes.error().is(kube::ErrorKind::Forbidden)) {
            complain("the changes cannot be shown: " + changes.error().str());
            continue;
        }
        if (!changes) {
            return complain(changes.error().str(), kFailed);
        }
        allowForNewNamespaces(manifests, *changes);
        bool refused = std::any_of(changes->begin(), changes->end(), [](const Change& change) {
            return change.action == Action::Refuse;
        });
        outcome = refused ? kFailed : outcome;
        if (showValues) {
            revealValues(*changes);
        }
        std::string title = manifest.app.name + " in " + manifest.app.namespace_;
        if (isPreview) {
            changes->insert(changes->begin(), others.begin(), others.end());
            others.clear();
            std::cout << previewText(title, *changes) << std::flush;
        } else if (globals.output == "text") {
            std::cout << text(title, *changes);
        } else {
            all.push_back(json(title, *changes));
        }
    }
    if (globals.output != "text") {
        std::cout << render(all, globals.output);
    }
    return outcome;
}

// Beside what may be piped into a file.
void tellOfObserve(const std::vector<Manifest>& apps) {
    for (const auto& manifest : apps) {
        if (manifest.app.management == api::Management::Observe) {
            std::cerr
                << manifest.app.name
                << ": nothing is applied, because `management` is Observe: set it to Manage\n";
        }
    }
}

// An eighth of a byte, where 128Mi was meant: a pod with it never starts.
void tellOfTinyMemory(const std::vector<Manifest>& apps) {
    for (const auto& manifest : apps) {
        for (const auto& [tier, of] : manifest.object.at("spec").items()) {
            for (const char* part : {"requests", "limits"}) {
                auto memory = base::textAt(of, std::string("/resources/") + part + "/memory");
                if (memory.ends_with("m")) {
                    std::cerr << manifest.app.name << ": `" << tier << ".resources." << part
                              << ".memory` is " << base::oneLine(memory)
                              << ", less than a byte: write "
                              << base::oneLine(memory.substr(0, memory.size() - 1)) << "Mi\n";
                }
            }
        }
    }
}

void warnOfWiring(const std::vector<Manifest>& apps) {
    for (const auto& manifest : apps) {
        for (const auto& mistake : plan::wiringMistakes(manifest.app)) {
            std::cerr << "warning: " << manifest.app.name << ": " << mistake.warning.message
                      << "\n";
        }
        for (const auto& warning : emptyFieldWarnings(manifest)) {
            std::cerr << "warning: " << manifest.app.name << ": " << warning << "\n";
        }
        if (const auto early = plan::programsOnRestoredData(manifest.app); !early.empty()) {
            std::cerr << "warning: " << manifest.app.name << ": " << early << "\n";
        }
        if (const auto small = plan::smallBackupVolume(manifest.app); !small.empty()) {
            std::cerr << "warning: " << manifest.app.name << ": " << small << "\n";
        }
        // The status has this as the warning BucketNotServed.
        const auto& app = manifest.app;
        if (app.bucket && app.bucket->isOwn() && app.bucket->publicEndpoint &&
            (app.loadBalancer.host.empty() || !app.hasLoadBalancerTier())) {
            std::cerr << "warning: " << app.name
                      << ": `bucket.publicEndpoint` needs a load balancer with a public name: set "
                         "`loadBalancer.algorithm` and `loadBalancer.host`\n";
        }
    }
}

void warnOfCeilings(const std::vector<Manifest>& apps) {
    for (const auto& manifest : apps) {
        for (const auto& ceiling : passedCeilings(manifest.app)) {
            std::cerr << "warning: " << manifest.app.name << ": " << ceiling.what << ": "
                      << ceiling.remedy << "\n";
        }
    }
}

}  // namespace

int checkManifests(const Manifests& manifests) {
    if (manifests.unreadable) {
        return complain(*manifests.unreadable);
    }
    for (const auto& error : manifests.errors) {
        complain(error, kFailed);
    }
    if (!manifests.errors.empty()) {
        return kFailed;
    }
    if (manifests.apps.empty()) {
        return complain("no ScalableApp in what was given" +
                            (manifests.skipped.empty() ? std::string()
                                                       : " (" + manifests.skipped.front() + ")"),
                        kFailed);
    }
    tellOfObserve(manifests.apps);
    tellOfTinyMemory(manifests.apps);
    warnOfWiring(manifests.apps);
    warnOfCeilings(manifests.apps);
    return kOk;
}

int previewChanges(const Globals& globals, const Manifests& manifests,
                   const std::vector<Change>& ofOthers, bool showValues) {
    return printDifferences(globals, manifests, &ofOthers, showValues);
}

int planCommand(const Globals& globals, const PlanFlags& flags) {
    const auto manifests = readManifests(flags.files, globals.namespace_);
    if (const int code = checkManifests(manifests); code != kOk) {
        return code;
    }
    if (flags.diff) {
        return printDifferences(globals, manifests, nullptr, flags.showValues);
    }
    return printObjects(manifests.apps, globals.output);
}

}  // namespace cli
