#include "plan/database/refusals.h"

#include <algorithm>

#include "api/pod.h"
#include "base/decimal.h"
#include "base/text.h"
#include "plan/common/rollout.h"
#include "plan/database/names.h"

namespace plan {
namespace {

// Finds a termination message that starts with `marker` among the database pods with the current
// template, and returns the rest of that message, or "".
std::string messageAfter(const SetView& view, std::string_view marker) {
    constexpr size_t kLongestMessage = 700;
    const auto outdated = outdatedMembers(view);
    for (const auto* pod : view.pods) {
        const auto server = api::containerStatus(*pod, kPostgresContainer);
        for (const auto& end : {server.exit, server.lastExit}) {
            if (end && end->message.starts_with(marker) && !std::ranges::contains(outdated, pod)) {
                return base::oneLine(end->message.substr(marker.size(), kLongestMessage));
            }
        }
    }
    return "";
}

int64_t numberAfterLast(std::string_view message, std::string_view marker) {
    const size_t at = message.rfind(marker);
    return at == std::string_view::npos
               ? 0
               : base::leadingNumber(message.substr(at + marker.size())).value_or(0);
}

}  // namespace

StartRefusals startRefusalsOf(const SetView& view) {
    StartRefusals out{.initdb = messageAfter(view, contract::kInitdbFailed),
                      .restore = messageAfter(view, contract::kRestoreFailed)};
    out.neededGiB = numberAfterLast(out.restore, contract::kNeedsGiB);
    if (out.neededGiB > 0) {
        out.lackOfRoom = out.restore.substr(0, out.restore.rfind(": "));
        out.restore.erase(out.restore.rfind(contract::kNeedsGiB));
    }
    if (view.statefulSet != nullptr && countAt(view.statefulSet, "/status/readyReplicas") == 0) {
        for (const auto marker : {contract::kMajorOfData, contract::kMajorOfBackup}) {
            out.major = base::leadingNumber(messageAfter(view, marker)).value_or(out.major);
        }
    }
    out.architecture = std::ranges::any_of(view.pods, [](const base::Json* pod) {
        const auto server = api::containerStatus(*pod, kPostgresContainer);
        const auto end = server.exit ? server.exit : server.lastExit;
        return !server.running && end && end->message.contains(contract::kOtherArchitecture);
    });
    return out;
}

int64_t refusedMajorOf(const contract::RegionTag& region) {
    return region.noData && region.reason == "VersionMismatch"
               ? numberAfterLast(region.message.value_or(""), contract::kMajorOfPeer)
               : 0;
}

}  // namespace plan
