#include "cli/regions/view.h"

#include <algorithm>
#include <set>

#include "api/condition.h"
#include "base/text.h"
#include "cli/common/table.h"
#include "plan/database/regions/regions.h"
#include "plan/database/sharding/map.h"

namespace cli::regions {
namespace {

using base::Json;
using base::textAt;

api::Condition syncCondition(const Json& app) {
    const auto conditions = api::parseConditions(base::arrayAt(app, "/status/conditions"));
    const auto* found = api::findCondition(conditions, plan::kRegionsCondition);
    return found == nullptr ? api::Condition{} : *found;
}

int64_t termInForce(const Json& app) {
    return base::intAt(app, "/status/geo/term").value_or(0);
}

int64_t highestTerm(const Json& app) {
    return std::max(termInForce(app), base::intAt(app, "/spec/geo/primary/term").value_or(0));
}

std::string whyUnchangeable(const Json& app) {
    if (textAt(app, "/spec/management") == "Observe") {
        return regionOf(app) + " is paused: `kubectl scalableapp resume " +
               textAt(app, "/metadata/name") + "` there first";
    }
    return termInForce(app) == 0 ? regionOf(app) + " has no copy of the data: " + regionMessage(app)
                                 : "";
}

void compareAt(const std::string& path, const Json& own, const Json& peer,
               const std::vector<std::string>& names, Json& out) {
    static const std::set<std::string> kRegional{"geo.region", "geo.role", "geo.service", "zones"};
    if (kRegional.contains(path) || base::sameJson(own, peer)) {
        return;
    }
    if (!own.is_object() || !peer.is_object()) {
        out.push_back({{"field", path}, {"values", {{names[0], own}, {names[1], peer}}}});
        return;
    }
    std::set<std::string> keys;
    for (const auto* side : {&own, &peer}) {
        for (const auto& [key, value] : side->items()) {
            keys.insert(key);
        }
    }
    const auto prefix = path.empty() ? "" : path + ".";
    for (const auto& key : keys) {
        compareAt(prefix + key, own.value(key, Json()), peer.value(key, Json()), names, out);
    }
}

std::string clusterTitle(const Json& cluster) {
    return "cluster " + std::to_string(base::intAt(cluster, "/number").value_or(0));
}

// Returns a table row for `one`, which is a region's summary or one of its clusters.
std::vector<std::string> regionRow(const std::string& title, const Json& one) {
    const auto number = [&](const char* pointer) {
        const auto value = base::intAt(one, pointer);
        return value ? std::to_string(*value) : "-";
    };
    const auto text = [&](const char* pointer) { return base::oneLine(textAt(one, pointer, "-")); };
    return {title,
            text("/state"),
            text("/primary"),
            number("/term"),
            number("/behindBytes"),
            base::boolAt(one, "/inSync") == true ? "now" : text("/lastCaughtUp")};
}

std::string lagText(const std::string& title, const Json& one, base::WallTime now) {
    if (base::boolAt(one, "/inSync") == true) {
        return title + " had caught up within the last 20 s; it lacks every write since then";
    }
    base::WallTime caughtUp;
    if (!base::parseTime(textAt(one, "/lastCaughtUp"), caughtUp)) {
        return "how far " + title + " is behind is not known" +
               (one.contains("message") ? ": " + textAt(one, "/message") : "");
    }
    const auto bytes = base::intAt(one, "/behindBytes");
    return title + " last caught up at " + base::formatTime(caughtUp) + ", " +
           base::formatAge(std::chrono::duration_cast<std::chrono::seconds>(now - caughtUp)) +
           " ago, and lacks every write since then" +
           (bytes ? "; it was " + std::to_string(*bytes) + " bytes behind at the last contact"
                  : "");
}

std::string missingCopyText(const Json& app, const Json& cluster) {
    std::vector<std::string> names;
    for (const auto& shard : base::arrayAt(app, "/status/sharding/shards")) {
        if (base::intAt(shard, "/cluster") == base::intAt(cluster, "/number")) {
            names.push_back(base::oneLine(textAt(shard, "/name")));
        }
    }
    return clusterTitle(cluster) + " has reported no copy, so " +
           (names.empty() ? "any shard on it" : plan::someNames(names)) + " would be missing";
}

}  // namespace

std::string regionOf(const Json& app) {
    return textAt(app, "/spec/geo/region");
}

std::string regionMessage(const Json& app) {
    const auto message = base::oneLine(syncCondition(app).message);
    return message.empty() ? "the operator has not reported on it" : message;
}

bool isInSync(const Json& app) {
    return syncCondition(app).status == api::kTrue;
}

bool isIn(const Json& app, const std::string& state, int64_t term) {
    return textAt(app, "/status/geo/state") == state && termInForce(app) >= term;
}

Json regionSummary(const Json& app) {
    Json out{{"region", regionOf(app)}, {"inSync", isInSync(app)}, {"message", regionMessage(app)}};
    for (const std::string field :
         {"state", "primary", "term", "behindBytes", "lastCaughtUp", "clusters"}) {
        if (const auto* value = base::at(app, "/status/geo/" + field)) {
            out[field] = *value;
        }
    }
    return out;
}

std::string regionsText(const Json& summaries) {
    std::vector<std::vector<std::string>> rows{
        {"REGION", "STATE", "PRIMARY", "TERM", "BYTES BEHIND", "CAUGHT UP"}};
    std::string problems;
    for (const auto& one : summaries) {
        const auto region = textAt(one, "/region");
        rows.push_back(regionRow(region, one));
        for (const auto& cluster : base::arrayAt(one, "/clusters")) {
            rows.push_back(regionRow("  " + clusterTitle(cluster), cluster));
        }
        if (base::boolAt(one, "/inSync") != true) {
            problems += region + ": " + textAt(one, "/message") + "\n";
        }
    }
    return alignedTable(rows) + problems;
}

Json specDifferences(const Json& own, const Json& peer) {
    Json out = Json::array();
    compareAt("", own.at("spec"), peer.at("spec"), {regionOf(own), regionOf(peer)}, out);
    return out;
}

base::Result<Json> handoverTo(const std::string& to, const Json& source, const Json& target) {
    if (regionOf(target) != to) {
        return base::fail("--to " + to + " is not a region: choose " + regionOf(source) + " or " +
                          regionOf(target));
    }
    for (const auto* app : {&source, &target}) {
        if (auto why = whyUnchangeable(*app); !why.empty()) {
            return base::fail(why);
        }
    }
    if (isIn(target, "Primary", 0)) {
        return base::fail(to + " is the primary region already");
    }
    // A handover that was requested only in the target region can be finished with a higher term.
    const bool awaits = syncCondition(target).reason == "AwaitingHandover";
    if (!isIn(target, "Following", 0) || !(isInSync(target) || awaits) || !isInSync(source)) {
        return base::fail(to + " does not follow, so it cannot take over: " +
                          regionMessage(isInSync(target) ? source : target));
    }
    return Json{{"region", to}, {"term", std::max(highestTerm(source), highestTerm(target)) + 1}};
}

base::Result<Json> failoverOf(const Json& app) {
    if (auto why = whyUnchangeable(app); !why.empty()) {
        return base::fail(why);
    }
    if (isIn(app, "Primary", 0) && syncCondition(app).reason != "TwoPrimaries") {
        return base::fail(regionOf(app) +
                          " is the primary region already: run this in the region that takes over");
    }
    if (!isIn(app, "Primary", 0) && base::boolAt(app, "/status/geo/peerWrites") == true) {
        return base::fail(textAt(app, "/status/geo/primary") +
                          " answers as the primary region: use `region switchover`, or stop it");
    }
    const int64_t term = highestTerm(app) + 1;
    return Json{{"region", regionOf(app)}, {"term", term}, {"forceTerm", term}};
}

base::Result<Json> rejoinOf(const Json& app) {
    if (auto why = whyUnchangeable(app); !why.empty()) {
        return base::fail(why);
    }
    const auto primary = textAt(app, "/status/geo/primary");
    if (primary == regionOf(app)) {
        return base::fail(primary + " is the primary region: run this in the one that is fenced");
    }
    const int64_t term = termInForce(app);
    if (highestTerm(app) > term) {
        return base::fail("`geo.primary.term` is ahead of the term in force: in " + primary +
                          ", set `geo.primary` to its own region and a higher term first");
    }
    if (base::intAt(app, "/spec/geo/primary/term") == term &&
        textAt(app, "/spec/geo/primary/region") != primary) {
        return base::fail("`geo.primary` names another region for term " + std::to_string(term) +
                          ": raise `geo.primary.term` in " + primary + " first");
    }
    Json out{{"region", primary}, {"term", term}};
    if (base::intAt(app, "/status/geo/forcedTerm") == term) {
        out["forceTerm"] = term;
    }
    out["discardTerm"] = term;
    return out;
}

std::string lossText(const Json& app, base::WallTime now) {
    auto out = lagText(regionOf(app), regionSummary(app), now);
    const auto& clusters = base::arrayAt(app, "/status/geo/clusters");
    for (const auto& cluster : clusters) {
        out += "\n  " + (base::boolAt(cluster, "/hasData") == true
                             ? lagText(clusterTitle(cluster), cluster, now)
                             : missingCopyText(app, cluster));
    }
    return clusters.empty() ? out : out + "\neach cluster loses its own last writes";
}

}  // namespace cli::regions
