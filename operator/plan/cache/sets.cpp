#include "plan/cache/sets.h"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "plan/cache/flush.h"
#include "plan/cache/writes.h"
#include "plan/common/annotations.h"
#include "plan/common/children.h"
#include "plan/common/polls.h"
#include "plan/common/rollout.h"

namespace plan {
namespace {

using api::CachePersistence;
using api::CachePurpose;
using api::ScalableApp;
using base::Json;

std::string pollId(const std::string& pod) {
    return std::string(kCacheTier) + "/" + pod + "/members";
}

// As its pods were told.
std::vector<std::string> membersIn(const Json& statefulSet) {
    const auto* pod = base::at(statefulSet, "/spec/template");
    std::istringstream words(pod == nullptr ? "" : podVariable(*pod, "MEMBERS").value_or(""));
    return {std::istream_iterator<std::string>(words), {}};
}

// That most sentinels name and that says itself that it is one.
std::string primaryOf(const CacheSet& set, const Json& answer) {
    const auto& named = base::arrayAt(answer, "/named");
    const auto& primary = base::arrayAt(answer, "/primary");
    for (size_t i = 0; i < std::min(named.size(), primary.size()); ++i) {
        if (named[i].is_number() && named[i] >= 2 && primary[i].is_number() && primary[i] >= 1) {
            return memberName(set, static_cast<int64_t>(i));
        }
    }
    return "";
}

}  // namespace

std::vector<CacheSet> cacheSets(const ScalableApp& app) {
    const auto& cache = *app.cache;
    CacheSet common{.name = "",
                    .type = "",
                    .secret = "",
                    .members = cache.highlyAvailable ? 3 : 1,
                    .replicas = cache.highlyAvailable ? 3 : 1,
                    .memoryMiB = cache.memoryMiB,
                    .eviction = "",
                    .storageGiB = cache.storage.sizeGiB,
                    .storageClass = cache.storage.storageClassName};
    std::vector<CacheSet> out;
    if (cache.purpose != CachePurpose::Session) {
        auto& set = out.emplace_back(common);
        set.name = app.name + "-redis";
        set.type = "cache";
        set.holdsJobs = cache.holdsJobs;
        set.eviction = plainEvictionOf(cache);
        // Not a Volatile policy, because job libraries give some jobs and their locks an expiry.
        if (set.holdsJobs && set.eviction.starts_with("AllKeys")) {
            set.eviction = "NoEviction";
        }
        set.persistent =
            cache.persistence ? cache.persistence == CachePersistence::AppendOnly : set.holdsJobs;
    }
    if (cache.purpose != CachePurpose::Cache) {
        auto& set = out.emplace_back(common);
        set.name = app.name + "-sessions";
        set.type = kSessions;
        set.eviction = "NoEviction";
        set.persistent = cache.persistence != CachePersistence::None;
    }
    for (auto& set : out) {
        set.secret = app.name + "-" + set.type;
    }
    return out;
}

std::string plainEvictionOf(const api::Cache& cache) {
    return cache.evictionPolicy.empty() ? "AllKeysLRU" : cache.evictionPolicy;
}

MemberSet memberSetOf(const CacheSet& set) {
    return {.tier = kCacheTier,
            .id = set.type,
            .name = set.name,
            .binding = set.secret,
            .size = set.members,
            .storageGiB = set.persistent && !set.lacksVolumes ? volumeGiB(set) : 0,
            .storageClass = set.storageClass,
            .labels = {{kSetLabel, set.type}}};
}

std::string memberName(const CacheSet& set, int64_t place) {
    return set.name + "-" + std::to_string(place);
}

std::string setName(const ScalableApp& app, const CacheSet& set) {
    return app.namespace_ + "." + set.name;
}

const Json* statefulSetOf(const CacheSet& set, const Observed& observed) {
    return findChild(observed, "StatefulSet", set.name);
}

std::vector<const Json*> childrenOf(const CacheSet& set, const Observed& observed) {
    auto out = childrenOf(observed, kCacheTier);
    std::erase_if(out, [&](const Json* child) {
        const auto* labels = base::at(*child, "/metadata/labels");
        return labels == nullptr || labels->value(kSetLabel, "") != set.type;
    });
    return out;
}

std::vector<const Json*> podsOf(const CacheSet& set, const Observed& observed) {
    return observeSet(memberSetOf(set), observed).pods;
}

std::string successionOf(const CacheSet& set, const Observed& observed) {
    const auto* headless = findChild(observed, "Service", set.name);
    return headless == nullptr ? "" : annotationOf(*headless, kSuccessionAnnotation);
}

std::optional<std::string> podVariable(const Json& pod, const std::string& name) {
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        for (const auto& variable : base::arrayAt(container, "/env")) {
            if (base::textAt(container, "/name") == "redis" &&
                base::textAt(variable, "/name") == name) {
                return base::textAt(variable, "/value");
            }
        }
    }
    return std::nullopt;
}

Login operatorLogin(const CacheSet& set, const Observed& observed) {
    return hasSeparateLogins(set, observed) ? Login{.user = "admin", .purpose = set.type + "-admin"}
                                            : Login{.user = "default", .purpose = set.type};
}

bool hasSeparateLogins(const CacheSet& set, const Observed& observed) {
    auto separate = [](const Json* pod) { return podVariable(*pod, "ADMIN_PASSWORD").has_value(); };
    if (const auto* there = statefulSetOf(set, observed)) {
        const auto* pod = base::at(*there, "/spec/template");
        return pod != nullptr && separate(pod);
    }
    if (const auto succession = successionOf(set, observed); !succession.empty()) {
        return succession == kSeparateLogins;
    }
    // Pods outlive a StatefulSet that is deleted with --cascade=orphan.
    auto pods = podsOf(set, observed);
    return std::all_of(pods.begin(), pods.end(), [&](const Json* pod) {
        return separate(pod) || base::at(*pod, "/metadata/deletionTimestamp") != nullptr;
    });
}

std::vector<std::string> addressesOf(const CacheSet& set, const Observed& observed) {
    if (set.members == 1) {
        return {};
    }
    const auto* there = statefulSetOf(set, observed);
    auto out = there == nullptr ? std::vector<std::string>() : membersIn(*there);
    out.resize(static_cast<size_t>(set.members));
    for (int64_t i = 0; i < set.members; ++i) {
        auto& address = out[static_cast<size_t>(i)];
        if (address.empty() && observed.assumeServing) {
            address = memberName(set, i);
        } else if (const auto* service = findChild(observed, "Service", memberName(set, i))) {
            address = base::textAt(*service, "/spec/clusterIP", address);
        }
        if (address.empty()) {
            return {};
        }
    }
    return out;
}

std::vector<PodRequest> requestsToPrimary(const ScalableApp& app, const CacheSet& set,
                                          const Observed& observed, PodRequest request) {
    const auto reported = std::ranges::find(app.status.sets, set.name, &api::SetStatus::name);
    const std::string primary = reported == app.status.sets.end() ? "" : reported->primary;
    auto pods = readyPodsOf(podsOf(set, observed));
    std::erase_if(pods,
                  [&](const Json* pod) { return base::textAt(*pod, "/metadata/name") != primary; });
    request.port = kRedisPort;
    request.method = "REDIS";
    request.login = operatorLogin(set, observed);
    return pollEach(pods, request);
}

std::vector<PodRequest> cachePolls(const ScalableApp& app, const Observed& observed) {
    std::vector<PodRequest> out;
    for (const auto& set : cacheSets(app)) {
        for (const auto* child : childrenOf(set, observed)) {
            auto address = base::textAt(*child, "/status/podIP");
            // A set of one has no proxy to ask.
            bool asks = std::ranges::any_of(
                base::arrayAt(*child, "/spec/containers"),
                [](const Json& container) { return base::viewAt(container, "/name") == "proxy"; });
            if (base::textAt(*child, "/kind") == "Pod" && !address.empty() && asks &&
                base::at(*child, "/metadata/deletionTimestamp") == nullptr) {
                out.push_back({.id = pollId(base::textAt(*child, "/metadata/name")),
                               .address = address,
                               .port = kMembersPort,
                               .path = "/members"});
            }
        }
        std::ranges::move(writePolls(app, set, observed), std::back_inserter(out));
        std::ranges::move(flushPolls(app, set, observed), std::back_inserter(out));
    }
    return out;
}

CacheView viewOf(const CacheSet& set, const Observed& observed) {
    CacheView out;
    for (int64_t i = 0; i < set.members; ++i) {
        auto answer = observed.answers.find(pollId(memberName(set, i)));
        if (answer == observed.answers.end()) {
            continue;
        }
        auto body = base::parseJson(answer->second.body);
        if (!body || !body->is_object()) {
            continue;
        }
        out.known = true;
        auto primary = primaryOf(set, *body);
        if (!primary.empty()) {
            out.primary = primary;
            out.replicas = base::intAt(*body, "/replicas").value_or(0);
            break;
        }
    }
    return out;
}

}  // namespace plan
