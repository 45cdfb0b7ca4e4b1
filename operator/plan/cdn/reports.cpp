#include "plan/cdn/reports.h"

#include "base/json.h"
#include "plan/cdn/groups.h"
#include "plan/cdn/nginx.h"
#include "plan/common/polls.h"

namespace plan {
namespace {

constexpr const char* kEpochPoll = "cdn/epoch";
constexpr const char* kTallyPoll = "cdn/tally";
// More than an edge has: whatever answers in its place does not fill the memory.
constexpr size_t kMostCounters = 16;

std::string originPoll(size_t origin) {
    return "cdn/origin/" + std::to_string(origin);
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

std::vector<PodRequest> edgePolls(const api::ScalableApp& app, const Observed& observed) {
    auto pods = servingEdges(observed);
    auto starting = startingEdges(observed);
    pods.insert(pods.end(), starting.begin(), starting.end());
    std::vector<PodRequest> out;
    auto ask = [&](const std::string& poll, const std::string& path) {
        auto more = pollEach(pods, {.id = poll, .port = kEdgeAdminPort, .path = path});
        out.insert(out.end(), more.begin(), more.end());
    };
    ask(kEpochPoll, "/epoch");
    ask(kTallyPoll, "/tally/");
    for (size_t i = 0; i < app.cdn->origins.size(); ++i) {
        ask(originPoll(i), "/origin/" + std::to_string(i));
    }
    return out;
}

std::vector<Edge> edgesOf(const api::ScalableApp& app, const Observed& observed) {
    std::vector<Edge> out;
    for (const auto& [pod, answer] : answersTo(observed, kEpochPoll)) {
        if (answer->status == 200) {
            out.push_back(
                {.pod = pod,
                 .epoch = answer->body,
                 .staleForErrors = grew(observed, pod, "stale") && grew(observed, pod, "failed")});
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

std::map<std::string, Counts> edgeCounts(const Observed& observed) {
    std::map<std::string, Counts> out;
    for (const auto& [pod, answer] : answersTo(observed, kTallyPoll)) {
        auto files = base::parseJson(answer->body);
        if (!files || !files->is_array()) {
            continue;
        }
        auto& counts = out[pod];
        for (const auto& file : *files) {
            auto name = base::stringAt(file, "/name");
            auto size = base::intAt(file, "/size");
            if (name && size && counts.size() < kMostCounters) {
                counts[*name] = *size;
            }
        }
    }
    return out;
}

}  // namespace plan
