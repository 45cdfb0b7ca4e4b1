#include "plan/cdn/reports.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "base/json.h"
#include "plan/cdn/connection.h"
#include "plan/cdn/groups.h"
#include "plan/cdn/nginx.h"
#include "plan/common/polls.h"
#include "plan/common/proxy_usage.h"

namespace plan {
namespace {

constexpr const char* kEpochPoll = "cdn/epoch";
constexpr const char* kTallyPoll = "cdn/tally";
// More than an edge has: whatever answers in its place does not fill the memory.
constexpr size_t kMostCounters = 16;

std::string originPoll(size_t origin) {
    return "cdn/origin/" + std::to_string(origin);
}

// The other counters grow with ordinary traffic, and go to the metrics without a plan.
std::string failuresIn(const PodAnswer& tally) {
    auto counts = edgeCountsIn(tally).value_or(Counts());
    return std::to_string(counts["failed"] + counts["refused"]);
}

bool grew(const Observed& observed, const std::string& pod, const char* counter) {
    auto counts = observed.countedLately.find(pod);
    if (counts == observed.countedLately.end()) {
        return false;
    }
    auto count = counts->second.find(counter);
    return count != counts->second.end() && count->second > 0;
}

}  // namespace

std::optional<Counts> edgeCountsIn(const PodAnswer& tally) {
    auto files = base::parseJson(tally.body);
    if (!files || !files->is_array()) {
        return std::nullopt;
    }
    Counts out;
    for (const auto& file : *files) {
        auto name = base::stringAt(file, "/name");
        auto size = base::intAt(file, "/size");
        if (name && size && out.size() < kMostCounters) {
            out[*name] = *size;
        }
    }
    return out;
}

std::vector<PodRequest> edgePolls(const api::ScalableApp& app, const Observed& observed) {
    auto pods = servingEdges(observed);
    auto starting = startingEdges(observed);
    pods.insert(pods.end(), starting.begin(), starting.end());
    auto out = proxyUsagePolls(pods, kEdgeTier, kEdgeAdminPort);
    auto add = [&](PodRequest poll) {
        poll.port = kEdgeAdminPort;
        auto more = pollEach(pods, poll);
        out.insert(out.end(), more.begin(), more.end());
    };
    add({.id = kEpochPoll, .path = "/epoch"});
    add({.id = kTallyPoll, .path = "/tally/", .digest = failuresIn, .hasCounts = true});
    for (size_t i = 0; i < app.cdn->origins.size(); ++i) {
        add({.id = originPoll(i), .path = "/origin/" + std::to_string(i), .digest = ignoreBody});
    }
    std::ranges::move(edgeConnectionPolls(app, observed), std::back_inserter(out));
    return out;
}

std::vector<Edge> edgesOf(const api::ScalableApp& app, const Observed& observed) {
    std::vector<Edge> out;
    for (const auto& [pod, answer] : answersTo(observed, kEpochPoll)) {
        if (answer->status == 200) {
            out.push_back(
                {.pod = pod,
                 .epoch = answer->body,
                 .staleForErrors = grew(observed, pod, "stale") && grew(observed, pod, "failed"),
                 .failedLately = grew(observed, pod, "failed")});
        }
    }
    for (size_t i = 0; i < app.cdn->origins.size(); ++i) {
        auto answers = answersTo(observed, originPoll(i));
        for (auto& edge : out) {
            auto answer = answers.find(edge.pod);
            edge.originAnswers.push_back(answer != answers.end() && answer->second->status < 400);
        }
    }
    return out;
}

std::optional<base::WallTime> edgeSilentSince(const Observed& observed, const std::string& pod) {
    const auto since = observed.silentSince.find(kEpochPoll + ("/" + pod));
    return since == observed.silentSince.end() ? std::nullopt : std::optional(since->second);
}

std::map<std::string, Counts> edgeCounts(const Observed& observed) {
    std::map<std::string, Counts> out;
    for (const auto& [pod, answer] : answersTo(observed, kTallyPoll)) {
        if (auto counts = edgeCountsIn(*answer)) {
            out[pod] = std::move(*counts);
        }
    }
    return out;
}

}  // namespace plan
