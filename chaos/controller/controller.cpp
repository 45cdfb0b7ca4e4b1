#include "chaos/controller/controller.h"

#include "chaos/model/kinds.h"

namespace chaos {
namespace {

using namespace std::chrono_literals;

// How late an expired fault may be found. Looking costs two lists.
constexpr auto kSweepEvery = 5s;
// A switch that the sweep has in hand, ours after it, and what has to be written down then.
constexpr auto kRunDeadline = 2 * DriverCommands::kTimeout + 60s;

// With those of the runs, fewer than the requests that the client has in flight.
constexpr int kExperimentWorkers = 16;
constexpr int kScheduleWorkers = 16;
constexpr int kWebhookWorkers = 8;

SweepOptions sweepOf(const run::Site& site, const std::string& image) {
    SweepOptions out;
    out.thawImage = site.freeze ? image : "";
    out.nodes = site.nodes;
    out.policies = site.networkPolicies;
    out.runs = false;  // those that are deleted are driven here
    return out;
}

}  // namespace

Controller::Controller(runtime::Manager& manager, const ControllerOptions& options)
    : options_(options),
      switches_(options.powerCommand, options.networkCommand),
      schedules_(
          manager.client(),
          [&manager](runtime::Event event) { manager.events().record(std::move(event)); },
          manager.metrics(), manager.clock(), !options.webhookSecret.empty()),
      experiments_(
          manager.client(),
          [&manager](runtime::Event event) { manager.events().record(std::move(event)); },
          manager.clock()),
      runs_(
          manager.client(),
          {.probeImage = options.probeImage, .site = options.site, .drivers = switches_.drivers()},
          [&manager](runtime::Event event) { manager.events().record(std::move(event)); },
          manager.metrics(), manager.clock()),
      webhook_(manager.client(), options.webhookSecret,
               [&manager](runtime::Event event) { manager.events().record(std::move(event)); }),
      experimentController_(manager.controller(
          "chaosexperiment", {.workers = kExperimentWorkers},
          [this](const kube::ObjectKey& key, const runtime::ReconcileContext& context) {
              return experiments_.reconcile(key, context);
          })),
      runController_(manager.controller(
          "chaosrun", {.workers = options.workers, .deadline = kRunDeadline},
          [this](const kube::ObjectKey& key, const runtime::ReconcileContext& context) {
              return runs_.reconcile(key, context);
          })),
      scheduleController_(manager.controller(
          "chaosschedule", {.workers = kScheduleWorkers},
          [this](const kube::ObjectKey& key, const runtime::ReconcileContext& context) {
              return schedules_.reconcile(key, context);
          })),
      webhookController_(manager.controller(
          "chaoswebhook", {.workers = kWebhookWorkers},
          [this](const kube::ObjectKey& key, const runtime::ReconcileContext& context) {
              return webhook_.reconcile(key, context);
          })),
      sweep_(manager,
             {.namespaces = options.namespaces,
              .sweep = sweepOf(options.site, options.probeImage),
              .every = kSweepEvery},
             switches_.drivers()) {
    auto namespaces = options.namespaces;
    if (namespaces.empty()) {
        namespaces.emplace_back();
    }
    for (const auto& one : namespaces) {
        watch(manager, one);
    }
}

void Controller::watch(runtime::Manager& manager, const std::string& namespace_) {
    auto priority = [](bool initial) { return initial ? runtime::kStartupPriority : 0; };
    auto& experiments = manager.informer({.type = kChaosExperiments,
                                          .namespace_ = namespace_,
                                          .labelSelector = "",
                                          .fieldSelector = ""});
    experiments.onChange([this, priority](const runtime::Store::Change& change, bool initial) {
        if (change.after) {
            experimentController_.enqueue(change.after->meta().key, priority(initial));
        }
    });
    auto& schedules = manager.informer({.type = kChaosSchedules,
                                        .namespace_ = namespace_,
                                        .labelSelector = "",
                                        .fieldSelector = ""});
    schedules.onChange([this, priority](const runtime::Store::Change& change, bool initial) {
        // A deleted one too, whose metric has to go.
        const auto& key = (change.after ? change.after : change.before)->meta().key;
        scheduleController_.enqueue(key, priority(initial));
        if (!options_.webhookSecret.empty()) {
            webhookController_.enqueue(key, priority(initial));
        }
    });
    auto& runs = manager.informer(
        {.type = kChaosRuns, .namespace_ = namespace_, .labelSelector = "", .fieldSelector = ""});
    runs.onChange([this, priority](const runtime::Store::Change& change, bool initial) {
        const auto& object = change.after ? change.after : change.before;
        const auto& meta = object->meta();
        for (const auto& owner : meta.owners) {
            kube::ObjectKey key{meta.key.namespace_, owner.name};
            if (owner.controller && owner.kind == kChaosExperiments.kind) {
                experimentController_.enqueue(key, priority(initial));
            } else if (owner.controller && owner.kind == kChaosSchedules.kind) {
                scheduleController_.enqueue(key, priority(initial));
            }
        }
        if (change.after) {
            runController_.enqueue(meta.key, priority(initial));
        }
    });
}

}  // namespace chaos
