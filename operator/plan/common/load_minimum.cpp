#include "plan/common/load_minimum.h"

#include "base/decimal.h"
#include "plan/common/annotations.h"
#include "plan/diff.h"

namespace plan {
namespace {

constexpr const char* kMinimumFollowsAnnotation = "scalableapp.dev/minimum-follows";
constexpr const char* kTotalMinimumAnnotation = "scalableapp.dev/total-minimum";

}  // namespace

void markLoadMinimum(base::Json& autoscaler, const std::string& follows, int64_t total) {
    autoscaler["metadata"]["annotations"][kMinimumFollowsAnnotation] = follows;
    autoscaler["metadata"]["annotations"][kTotalMinimumAnnotation] = std::to_string(total);
}

std::optional<int64_t> loadMinimumOf(const base::Json& autoscaler) {
    const auto text = annotationOf(autoscaler, kTotalMinimumAnnotation);
    return text.empty() ? std::nullopt : std::optional(base::leadingNumber(text).value_or(0));
}

bool differsOnlyByLoad(const base::Json& intent, const base::Json& observed) {
    if (!loadMinimumOf(intent) || loadMinimumOf(intent) == loadMinimumOf(observed)) {
        return false;
    }
    auto rest = intent;
    rest["spec"].erase("minReplicas");
    rest["metadata"]["annotations"].erase(kTotalMinimumAnnotation);
    rest["metadata"]["annotations"].erase(kHashAnnotation);
    return !differs(rest, observed);
}

}  // namespace plan
