#include "plan/common/polls.h"

#include <algorithm>
#include <utility>

namespace plan {
namespace {

// Calls `use` with the pod's name and what is known of it.
template <typename Known, typename Use>
void forEachPod(const std::map<std::string, Known>& known, const std::string& poll, Use use) {
    const std::string prefix = poll + "/";
    for (auto one = known.lower_bound(prefix);
         one != known.end() && one->first.compare(0, prefix.size(), prefix) == 0; ++one) {
        use(one->first.substr(prefix.size()), one->second);
    }
}

}  // namespace

std::vector<PodRequest> pollEach(const std::vector<const base::Json*>& pods,
                                 const PodRequest& poll) {
    std::vector<PodRequest> out;
    for (const auto* pod : pods) {
        auto request = poll;
        request.id += "/" + base::textAt(*pod, "/metadata/name");
        request.address = base::textAt(*pod, "/status/podIP");
        if (!request.address.empty()) {
            out.push_back(std::move(request));
        }
    }
    return out;
}

void addPoll(std::vector<PodRequest>& polls, PodRequest poll) {
    auto same = std::ranges::find(polls, poll.id, &PodRequest::id);
    if (same == polls.end()) {
        polls.push_back(std::move(poll));
        return;
    }
    same->every = std::min(same->every, poll.every);
    same->reusable = same->reusable && poll.reusable;
    if (!same->digest || !poll.digest) {
        same->digest = nullptr;
        return;
    }
    same->digest = [first = same->digest, second = poll.digest](const PodAnswer& answer) {
        return first(answer) + "\n" + second(answer);
    };
}

std::string ignoreBody(const PodAnswer& /*answer*/) {
    return "";
}

std::map<std::string, const PodAnswer*> answersTo(const Observed& observed,
                                                  const std::string& poll) {
    std::map<std::string, const PodAnswer*> out;
    forEachPod(observed.answers, poll,
               [&](const std::string& pod, const PodAnswer& answer) { out[pod] = &answer; });
    return out;
}

size_t silentFor(std::chrono::seconds time, const Observed& observed, const std::string& poll) {
    size_t out = 0;
    forEachPod(observed.silentSince, poll, [&](const std::string&, base::WallTime since) {
        out += observed.now - since >= time ? 1U : 0U;
    });
    return out;
}

}  // namespace plan
