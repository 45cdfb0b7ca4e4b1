#include "reconcile/app_gauges.h"

#include <cstdlib>
#include <map>

#include "base/json.h"

namespace reconcile {
namespace {

constexpr const char* kWarningGauge = "scalableapp_warning";
constexpr const char* kTargetGauge = "scalableapp_availability_target_percent";

}  // namespace

void defineAppGauges(runtime::ObjectSeries& series) {
    series.define(kWarningGauge, "gauge", "1 for each reason in the ScalableApp's status.warnings");
    series.define(kTargetGauge, "gauge", "The ScalableApp's monitoring.availabilityTarget");
}

void measureWarnings(runtime::ObjectSeries& series, const kube::ObjectKey& app,
                     const base::Json& status) {
    std::map<std::string, double> reasons;
    for (const auto& warning : base::arrayAt(status, "/warnings")) {
        reasons[base::textAt(warning, "/reason")] = 1;
    }
    series.replace(app, {kWarningGauge, "reason"}, reasons);
}

void measureAvailabilityTarget(runtime::ObjectSeries& series, const kube::ObjectKey& app,
                               const std::string& percent) {
    if (percent.empty()) {
        series.remove(app, {kTargetGauge});
    } else {
        series.set(app, {kTargetGauge}, std::strtod(percent.c_str(), nullptr));
    }
}

void forgetAppGauges(runtime::ObjectSeries& series, const kube::ObjectKey& app) {
    series.replace(app, {kWarningGauge, "reason"}, {});
    series.remove(app, {kTargetGauge});
}

}  // namespace reconcile
