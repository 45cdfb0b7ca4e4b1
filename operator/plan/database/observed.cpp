#include "plan/database/observed.h"

#include <algorithm>

#include "api/labels.h"
#include "plan/database/sets.h"

namespace plan {
namespace {

using base::Json;

constexpr std::chrono::seconds kMoment{10};
// The operator sees its own changes at once; this interval is for those made with patronictl.
constexpr std::chrono::seconds kSettingsEvery{30};

// A member that runs.
struct Place {
    std::string member;
    std::string address;
    bool primary = false;  // by its label, which may be a moment old
};

std::vector<Place> places(const Cluster& db, const Observed& observed) {
    std::vector<Place> out;
    for (const auto* child : observeSet(databaseSet(db), observed).pods) {
        auto address = base::textAt(*child, "/status/podIP");
        // The address of a terminating pod may already belong to another team's pod.
        if (!address.empty() && base::at(*child, "/metadata/deletionTimestamp") == nullptr &&
            base::textAt(*child, "/status/phase") == "Running") {
            const auto& labels = child->at("metadata").at("labels");
            out.push_back({.member = base::textAt(*child, "/metadata/name"),
                           .address = address,
                           .primary = labels.value(api::kRoleLabel, "") == "primary"});
        }
    }
    return out;
}

std::string idOf(const std::string& member, const char* what) {
    return std::string(kDatabaseTier) + "/" + member + "/" + what;
}

PodRequest requestTo(const Place& place, const char* what) {
    return {.id = idOf(place.member, what),
            .address = place.address,
            .port = kPatroniPort,
            .path = std::string("/") + what};
}

// The raw answer has WAL positions, which change with every write.
std::string clusterDigest(const PodAnswer& answer) {
    auto out = Json::array();
    for (const auto& member : clusterFrom(answer.body).members) {
        out.push_back({member.name, member.role, member.state, member.timeline,
                       member.lagBytes < 0 ? -1 : coarseLagMiB(member.lagBytes),
                       member.restartPending, member.onlyLowersLimits,
                       contract::toJson(member.tags)});
    }
    return base::dumpJson(out);
}

const PodAnswer* answerOf(const Observed& observed, const std::string& id) {
    auto found = observed.answers.find(id);
    return found == observed.answers.end() || found->second.status != 200 ? nullptr
                                                                          : &found->second;
}

// An answer has current positions of the member itself and of those that stream from it. The others
// are missing, or up to a minute old.
void takeOwnLags(DatabaseCluster& cluster, const Observed& observed) {
    for (auto& member : cluster.members) {
        const auto* answer = answerOf(observed, idOf(member.name, "cluster"));
        if (answer == nullptr || member.role == "leader" ||
            (member.streams() && member.lagBytes >= 0)) {
            continue;
        }
        const auto own = clusterFrom(answer->body);
        if (const auto* itself = own.find(member.name); itself != nullptr) {
            member.lagBytes = itself->lagBytes;
        }
    }
}

}  // namespace

std::vector<PodRequest> databasePolls(const Cluster& db, const Observed& observed) {
    std::vector<PodRequest> out;
    auto all = places(db, observed);
    bool led = std::any_of(all.begin(), all.end(), [](const Place& one) { return one.primary; });
    for (const auto& place : all) {
        out.emplace_back(requestTo(place, "cluster")).digest = clusterDigest;
        if (place.primary || !led) {
            out.emplace_back(requestTo(place, "config")).every = kSettingsEvery;
        }
    }
    return out;
}

DatabaseCluster databaseCluster(const Cluster& db, const Observed& observed) {
    DatabaseCluster out;
    for (const auto& place : places(db, observed)) {
        const auto* answer = answerOf(observed, idOf(place.member, "cluster"));
        if (answer == nullptr) {
            continue;
        }
        auto cluster = clusterFrom(answer->body);
        const auto* primary = cluster.primary();
        if (primary != nullptr && primary->name == place.member) {
            out = std::move(cluster);
            break;
        }
        if (out.members.empty()) {
            out = std::move(cluster);
        }
    }
    takeOwnLags(out, observed);
    return out;
}

std::optional<Json> presentSettings(const Observed& observed, const std::string& member) {
    const auto* answer = answerOf(observed, idOf(member, "config"));
    if (answer == nullptr) {
        return std::nullopt;
    }
    auto settings = base::parseJson(answer->body);
    return settings && settings->is_object() ? std::optional(std::move(settings).value())
                                             : std::nullopt;
}

bool isSilentMember(const Observed& observed, const std::string& member) {
    auto since = observed.silentSince.find(idOf(member, "cluster"));
    return since != observed.silentSince.end() && observed.now - since->second >= kMoment;
}

size_t silentMembers(const Cluster& db, const Observed& observed) {
    size_t out = 0;
    for (const auto& place : places(db, observed)) {
        out += isSilentMember(observed, place.member);
    }
    return out;
}

std::optional<PodRequest> databaseCommand(const Cluster& db, const Observed& observed,
                                          const std::string& member, const std::string& method,
                                          const std::string& path, const Json& body) {
    for (const auto& place : places(db, observed)) {
        if (place.member == member) {
            return PodRequest{.id = idOf(member, (method + " " + path).c_str()),
                              .address = place.address,
                              .port = kPatroniPort,
                              .path = path,
                              .method = method,
                              .body = base::dumpJson(body),
                              .login = Login{.user = kPatroniUser, .purpose = "patroni"}};
        }
    }
    return std::nullopt;
}

}  // namespace plan
