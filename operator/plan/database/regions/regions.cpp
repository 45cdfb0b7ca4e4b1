#include "plan/database/regions/regions.h"
#include "plan/common/worker_routes.h"

#include <algorithm>

#include "plan/backup/repository.h"
#include "plan/cache/flush.h"
#include "plan/common/children.h"
#include "plan/common/lost_status.h"
#include "plan/common/names.h"
#include "plan/common/requeue.h"
#include "plan/database/observed.h"
#include "plan/database/regions/jobs.h"
#include "plan/database/regions/report.h"
#include "plan/database/regions/settings.h"
#include "plan/stateful/operation.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;
using base::textAt;
using namespace std::chrono_literals;

constexpr const char* kTier = "geo";
constexpr size_t kLongestRegionMessage = 400;

// Returns the remedy for each reason that operator/patroni/regions reports.
const std::vector<Remedy>& remedies() {
    static const std::vector<Remedy> kAll{
        {"PeerUnreachable",
         "check the other region, its `geo.service` and its address in `geo.regions`; if the "
         "primary region is lost: kubectl scalableapp region failover $APP -n $NS"},
        {"PeerRefusesLogin",
         "in the region that follows, apply the primary region's output of `kubectl scalableapp "
         "region secret $APP`, then: kubectl scalableapp restart $APP --tier database"},
        {"PeerNotPrepared", "apply the manifest with `geo.regions` in the other region too"},
        {"PeerFenced", "in the other region: kubectl scalableapp region rejoin $APP"},
        {"WrongPeer", "correct `database` and `clusters` in `geo.regions`"},
        {"UpgradePending",
         "apply the same `database.image` and `database.upgradeTo` in both regions"},
        {"ForeignData",
         "correct `geo.regions[].database`, or delete the application and its PVCs in the region "
         "whose data is not needed"},
        {"VersionMismatch", "use the primary region's `database.image`"},
        {"LimitTooLow", "use the primary region's `database.parameters`"},
        {"RegionBehind",
         "check the link, and the standby region's log: kubectl logs -c postgres -l "
         "scalableapp.dev/app=$APP,scalableapp.dev/role=primary"},
        {"NoPrimaryRegion",
         "in the region that has the data: kubectl scalableapp region failover $APP"},
        {"AwaitingHandover", "apply the same `geo.primary` in the primary region"},
        {"HandoverRefused",
         "wait until it can, or name this region in a higher `geo.primary.term`"},
        {"ForceRefused", "apply the same `geo.primary` in the other region, or stop that region"},
        {"PromotionRefused",
         "reconnect the regions; if the other one has not taken over: kubectl scalableapp region "
         "failover $APP -n $NS"},
        {"TwoPrimaries",
         "in the region whose data counts: kubectl scalableapp region failover $APP"},
        {"Fenced",
         "save the rows that you need, then: kubectl scalableapp region rejoin $APP -n $NS"}};
    return kAll;
}

std::optional<Cause> causeIn(const contract::RegionTag& tag, const Json& summary) {
    const auto& reason = tag.reason;
    if (std::ranges::none_of(remedies(), [&](const Remedy& one) { return reason == one.reason; })) {
        return std::nullopt;
    }
    Cause out{.reason = reason,
              .subject = "",
              .detail = lineOf(tag.message.value_or(""), kLongestRegionMessage),
              .since = ""};
    for (const char* lasting : {"Fenced", "ForeignData", "TwoPrimaries", "PromotionRefused"}) {
        out.needsHelp = out.needsHelp || reason == lasting;
    }
    if (summary.contains("lastCaughtUp")) {
        out.detail += "; last caught up at " + textAt(summary, "/lastCaughtUp");
    }
    return out;
}

// Starts or ends the drain before a handover. The drain starts only when the handover can go ahead,
// because a refused handover would otherwise stop the jobs forever.
void followDrain(const ScalableApp& app, const api::Geo& geo, const Observed& observed,
                 TierState& out) {
    const bool drains = geo.primary.region != geo.region && out.serving &&
                        geo.primary.term > out.summary.value("term", 0) &&
                        out.summary.value("writable", false) &&
                        app.management == api::Management::Manage;
    if (!drains) {
        out.summary.erase("drainingSince");
        return;
    }
    if (!out.summary.contains("drainingSince")) {
        out.summary["drainingSince"] = base::formatTime(observed.now);
    }
    const auto waits = undrained(app, observed);
    out.summary["state"] = "HandingOver";
    out.progress =
        "handing over to " + geo.primary.region + (waits.empty() ? "" : ", waiting for " + waits);
    if (const auto deadline = drainDeadline(app); deadline && observed.now < *deadline) {
        sooner(out.requeueAfter, untilAfter(*deadline, observed.now));
    }
}

std::string progressOf(const api::Geo& geo, const contract::RegionTag& tag, const Json& summary) {
    if (!summary.contains("term")) {
        return lineOf(tag.message.value_or(""), kLongestRegionMessage);
    }
    const auto primary = textAt(summary, "/primary");
    const int64_t term = summary.value("term", int64_t{0});
    std::string out = textAt(summary, "/state") == "HandingOver" ? "handing over to " + primary
                      : primary == geo.region ? geo.region + " is the primary region"
                                              : geo.region + " follows " + primary;
    out += " in term " + std::to_string(term);
    if (tag.message) {
        out += ", " + lineOf(tag.message.value_or(""), kLongestRegionMessage);
    }
    if (term > geo.primary.term || (term == geo.primary.term && primary != geo.primary.region)) {
        out += ", which is newer than `geo.primary`";
    }
    return out;
}

void announceChange(const ScalableApp& app, TierState& out) {
    const auto before = app.remembered.region.term;
    const int64_t term = out.summary.value("term", int64_t{0});
    if (before && term > *before) {
        const bool forced = out.summary.value("forcedTerm", int64_t{0}) == term;
        out.events.push_back({.warning = forced,
                              .reason = "PrimaryRegionChanged",
                              .action = "Observe",
                              .note = textAt(out.summary, "/primary") +
                                      " is the primary region in term " + std::to_string(term) +
                                      (forced ? ", without a handover" : "")});
    }
    // Reconcile again soon after one of these fields changes, because other tiers read them from
    // the stored status.
    for (const std::string field :
         {"writable", "drainingSince", "migrated", "peerPurge", "peerReleases", "peerWrites",
          "forcedTerm", "takeoverTerm", "flushedTerm", "term"}) {
        const auto* last = base::at(app.remembered.region.summary, "/" + field);
        if (!base::sameJson(last == nullptr ? Json() : *last, out.summary.value(field, Json()))) {
            sooner(out.requeueAfter, 100ms);
        }
    }
}

TierState state(const ScalableApp& app, const Observed& observed) {
    const auto geo = app.geo.value_or(api::Geo{});
    const bool hasPeer = api::peerOf(app.geo) != nullptr;
    const auto tags = regionTags(app, observed);
    const auto reported = joinedRegionTag(app, tags);
    const auto tag = reported.value_or(contract::RegionTag{});
    TierState out;
    out.summary = regionSummaryOf(app, tags);
    if (const auto takeover = base::intAt(out.summary, "/takeoverTerm");
        takeover && redisIsFlushed(app, observed, *takeover)) {
        out.summary["flushedTerm"] = *takeover;
    }
    followStoppedJobs(app, observed, tag.jobs, out);
    out.cause = causeIn(tag, out.summary);
    out.progress =
        reported ? progressOf(geo, tag, out.summary) : "waiting for the database's members";
    const auto name = tag.state.value_or("");
    out.serving = !out.cause && (tag.inSync || (!hasPeer && name == "Primary"));
    followDrain(app, geo, observed, out);
    const bool inForce = geo.primary.term <= out.summary.value("term", int64_t{0});
    const bool copying = tag.reason == "Copying";
    out.hasOwnTimeout = copying;  // a standby's copy is not bound by the progress deadline
    // The tier is settled even if the other region is down, because the primary region serves
    // without it.
    out.settled = inForce && !copying && (name == "Primary" || name == "Following") &&
                  tag.reason != "TwoPrimaries";
    out.doing = !reported                           ? "WaitingForPrimary"
                : copying                           ? "Copying"
                : !inForce || name == "HandingOver" ? "HandingOver"
                                                    : "CatchingUp";
    if (textAt(out.summary, "/state") == "HandingOver") {
        reportObserved(
            app,
            {.kind = "Handover",
             .set = databaseName(app),
             .step = out.summary.contains("drainingSince") && name != "HandingOver" ? "Draining"
                                                                                    : "HandingOver",
             .message = out.progress},
            observed.now, out);
    }
    announceChange(app, out);
    return out;
}

// Infers from the children whether this region accepts writes: only the writing region has active
// CronJobs and workers without `http`. Returns nothing if the spec has neither.
std::optional<bool> runsWhatWrites(const ScalableApp& app, const Observed& observed) {
    for (const char* tier : {"workers", kJobsTier, kBackupTier}) {
        for (const auto* child : childrenOf(observed, tier)) {
            const auto kind = base::viewAt(*child, "/kind");
            if ((kind == "Deployment" && !isOfHttpWorker(*child)) ||
                (kind == "CronJob" && base::boolAt(*child, "/spec/suspend") != true)) {
                return true;
            }
        }
    }
    const bool wouldHave =
        std::ranges::any_of(app.workers, [](const api::Worker& one) { return !one.http; }) ||
        !app.jobs.empty() || app.database->backup;
    return wouldHave ? std::optional(false) : std::nullopt;
}

// Recovers the region's role after a lost status, from the members' tags or the children. The
// manifest decides only as a last resort, because it may be older than a failover.
void recoverRegion(const ScalableApp& app, const Observed& observed, api::Remembered& out) {
    if (!api::hasRegions(app.geo) || out.region.term) {
        return;
    }
    auto region =
        api::parseRemembered({{kTier, regionSummaryOf(app, regionTags(app, observed))}}).region;
    if (!region.writable && hasLostStatus(app, observed)) {
        region.writable = runsWhatWrites(app, observed);
    }
    // Keep the stored summary, because the next status is compared with it.
    region.summary = std::move(out.region.summary);
    out.region = std::move(region);
}

std::map<std::string, double> numberAt(const Json& status, const char* pointer) {
    const auto value = base::intAt(status, pointer);
    return value ? std::map<std::string, double>{{"", static_cast<double>(*value)}}
                 : std::map<std::string, double>{};
}

}  // namespace

Tier regionsTier() {
    return {.name = kTier,
            .condition = kRegionsCondition,
            .field = "geo.regions",
            .wanted = [](const ScalableApp& app) { return api::hasRegions(app.geo); },
            .intents = [](const ScalableApp&, const Observed&) { return TierIntents{}; },
            .state = state,
            .recover = recoverRegion,
            .polls = drainPolls,
            .conditionMetrics = {{kRegionsCondition, "scalableapp_regions_in_sync",
                                  "1 while the standby region keeps up with the primary region."}},
            .statusMetrics =
                {{"scalableapp_region_term", "The term of the primary region in force.", "",
                  [](const Json& status) { return numberAt(status, "/geo/term"); }},
                 {"scalableapp_region_behind_bytes",
                  "WAL that the standby region lacked when both regions last answered.", "",
                  [](const Json& status) { return numberAt(status, "/geo/behindBytes"); }}},
            .remedies = remedies()};
}

}  // namespace plan
