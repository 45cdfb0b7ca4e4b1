#include "plan/database/regions/report.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "plan/database/observed.h"

namespace plan {
namespace {

using base::Json;

constexpr size_t kLongestRegionName = 63;

// Returns the leader's region tag. Without a leader, it returns any member's tag, which has the
// reason.
std::optional<contract::RegionTag> regionTag(const DatabaseCluster& cluster) {
    for (const auto& member : cluster.members) {
        if ((member.role == "leader" || !cluster.hasLeader()) && member.tags.region) {
            return member.tags.region;
        }
    }
    return std::nullopt;
}

ptrdiff_t gravityOfState(const contract::RegionTag& tag) {
    constexpr std::array<std::string_view, 6> kStates{
        "", "Primary", "Following", "CannotFollow", "HandingOver", "Fenced"};
    return std::ranges::find(kStates, tag.state.value_or("")) - kStates.begin();
}

ptrdiff_t gravityOfReason(const contract::RegionTag& tag) {
    constexpr std::array<std::string_view, 5> kMild{"", "CatchingUp", "Copying", "AwaitingHandover",
                                                    "PeerUnreachable"};
    return std::ranges::find(kMild, tag.reason) - kMild.begin();
}

void joinRole(const contract::RegionTag& tag, contract::RegionTag& out) {
    if (gravityOfState(tag) > gravityOfState(out)) {
        out.state = tag.state;
    }
    if (out.term && (tag.term != out.term || tag.writable != out.writable) &&
        out.state != "Fenced") {
        out.state = "HandingOver";
    }
    if (tag.writable == false) {
        out.writable = false;
    }
}

void joinLag(const contract::RegionTag& tag, contract::RegionTag& out) {
    if (out.inSync) {
        out.lastCaughtUp = tag.lastCaughtUp;
    } else if (!tag.inSync) {
        // The earlier time counts. The result is unknown if either time is unknown.
        out.lastCaughtUp = std::min(out.lastCaughtUp, tag.lastCaughtUp);
    }
    out.inSync = out.inSync && tag.inSync;
    out.behindBytes = out.behindBytes && tag.behindBytes
                          ? std::max(out.behindBytes, tag.behindBytes)
                          : std::nullopt;
}

void joinCluster(int64_t number, const contract::RegionTag& tag, contract::RegionTag& out) {
    // A cluster without data does not affect the region's role, so that adding a cluster does not
    // stop the primary region's workers.
    if (tag.term && !tag.noData) {
        joinRole(tag, out);
    }
    joinLag(tag, out);
    if (tag.peerWrites == true) {
        out.peerWrites = true;
    }
    if (gravityOfReason(tag) > gravityOfReason(out)) {
        out.reason = tag.reason;
        out.message = "cluster " + std::to_string(number) + ": " + tag.message.value_or("");
    }
}

void updateRegionLag(const contract::RegionTag& tag, Json& out) {
    if (tag.behindBytes) {
        out["behindBytes"] = std::max<int64_t>(*tag.behindBytes, 0);
    }
    if (tag.inSync) {
        out.erase("lastCaughtUp");
    } else if (const auto seconds = tag.lastCaughtUp) {
        out["lastCaughtUp"] = base::formatTime(base::WallTime(
            std::chrono::seconds(std::clamp<int64_t>(*seconds, 0, INT32_MAX * int64_t{2}))));
    }
}

Json regionClusters(const RegionTags& tags, const Json& before) {
    std::map<int64_t, Json> known;
    for (const auto& item : base::arrayAt(before, "/clusters")) {
        known[base::intAt(item, "/number").value_or(0)] = item;
    }
    Json out = Json::array();
    for (const auto& [number, tag] : tags) {
        Json item = known[number];
        item["number"] = number;
        item["inSync"] = tag && tag->inSync;
        item.erase("state");
        if (tag) {
            item["state"] = lineOf(tag->state.value_or(""), kLongestRegionName);
            item["hasData"] = !tag->noData;
            updateRegionLag(*tag, item);
        }
        out.push_back(std::move(item));
    }
    return out;
}

}  // namespace

RegionTags regionTags(const api::ScalableApp& app, const Observed& observed) {
    RegionTags out;
    for (const auto& db : existingClusters(app, observed)) {
        out[db.number] = regionTag(databaseCluster(db, observed));
    }
    return out;
}

std::optional<contract::RegionTag> joinedRegionTag(const api::ScalableApp& app,
                                                   const RegionTags& tags) {
    const auto& first = tags.at(0);
    if (!first) {
        return std::nullopt;
    }
    const contract::RegionTag silent{.reason = "CatchingUp", .message = "no member reports"};
    auto out = *first;
    for (auto further = std::next(tags.begin()); further != tags.end(); ++further) {
        if (!further->second && api::peerOf(app.geo) == nullptr) {
            continue;  // without another region, a silent cluster has nothing to catch up with
        }
        const auto tag = further->second.value_or(silent);
        joinCluster(further->first, tag, out);
        // A migration has arrived once every cluster has it. A cluster that is added later does not
        // undo that.
        if (out.release && out.release != tag.release &&
            out.release != app.remembered.region.migrated) {
            out.release = "";
        }
    }
    return out;
}

Json regionSummaryOf(const api::ScalableApp& app, const RegionTags& tags) {
    const auto tag = joinedRegionTag(app, tags).value_or(contract::RegionTag{});
    Json out = app.remembered.region.summary;
    if (const auto& writable = app.remembered.region.writable) {
        out["writable"] = *writable;  // the value may have been recovered after a lost status
    }
    auto text = [&](const char* field, const std::optional<std::string>& value) {
        if (value) {
            out[field] = lineOf(*value, kLongestRegionName);
        }
    };
    auto count = [&](const char* field, std::optional<int64_t> value) {
        if (value) {
            out[field] = std::max<int64_t>(*value, 0);
        }
    };
    text("state", tag.state);
    text("primary", tag.primary);
    text("migrated", tag.release);
    text("peerPurge", tag.peerPurge);
    text("peerReleases", tag.peerReleases);
    count("term", tag.term);
    count("forcedTerm", tag.forced);
    count("takeoverTerm", tag.takeover);
    // The members' tag `flushed` restores this field after a lost status. If the tag is missing,
    // there was no Redis to flush, and the term of the takeover counts.
    if (const auto flushed = tag.flushed ? tag.flushed : tag.takeover;
        flushed > base::intAt(out, "/flushedTerm").value_or(0)) {
        count("flushedTerm", flushed);
    }
    if (out.value("term", 0) != app.remembered.region.term) {
        out.erase("clusters");
        out.erase("behindBytes");
        out.erase("lastCaughtUp");
    }
    updateRegionLag(tag, out);
    for (const auto& [field, value] :
         {std::pair{"writable", tag.writable}, {"peerWrites", tag.peerWrites}}) {
        if (value) {
            out[field] = *value;
        }
    }
    for (const char* field : {"migrated", "peerPurge", "peerReleases"}) {
        if (out.value(field, "").empty()) {
            out.erase(field);
        }
    }
    auto clusters = regionClusters(tags, out);
    out.erase("clusters");
    if (clusters.size() > 1) {
        out["clusters"] = std::move(clusters);
    }
    return out;
}

}  // namespace plan
