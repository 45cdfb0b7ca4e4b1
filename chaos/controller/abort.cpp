#include "chaos/controller/abort.h"

#include "api/status/chaos_progress.h"
#include "base/json.h"
#include "chaos/model/kinds.h"

namespace chaos {

kube::ApiResult<void> abortRun(kube::Client& client, const kube::ObjectKey& key,
                               const std::string& why, const std::stop_token& stop) {
    base::Json patch{{"metadata", {{"annotations", {{kAbortAnnotation, why}}}}}};
    auto patched = client.patch(kChaosRuns, key, kube::PatchType::MergePatch, patch, stop);
    return patched ? kube::ApiResult<void>() : std::unexpected(patched.error());
}

AbortResult abortRuns(kube::Client& client, const std::string& namespace_, const std::string& why,
                      const std::stop_token& stop) {
    AbortResult out;
    auto list = client.list(kChaosRuns, {.namespace_ = namespace_}, stop);
    if (!list) {
        out.problems.push_back("chaosruns: " + list.error().str());
        return out;
    }
    for (const auto& item : list->items) {
        if (api::statusIn<api::ChaosProgress>(item->json()).isDone()) {
            continue;
        }
        const auto& key = item->meta().key;
        auto aborted = abortRun(client, key, why, stop);
        if (aborted) {
            out.runs.push_back(key.str());
        } else if (!aborted.error().is(kube::ErrorKind::NotFound)) {
            out.problems.push_back("run " + key.str() + ": " + aborted.error().str());
        }
    }
    return out;
}

}  // namespace chaos
