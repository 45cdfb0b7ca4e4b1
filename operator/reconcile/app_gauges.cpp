#include "reconcile/app_gauges.h"

#include <array>
#include <map>
#include <string>

#include "base/decimal.h"
#include "plan/outage.h"
#include "plan/queue_limits.h"
#include "plan/tier.h"

namespace reconcile {
namespace {

using GaugeValues = std::map<std::string, double>;

GaugeValues conditionValues(const api::AppStatus& status) {
    GaugeValues out;
    for (const auto& condition : status.conditions) {
        const auto& value = condition.status;
        out[condition.type] = value == api::kTrue ? 1 : value == api::kFalse ? 0 : -1;
    }
    return out;
}

GaugeValues warningValues(const api::AppStatus& status) {
    GaugeValues out;
    for (const auto& warning : status.warnings) {
        out[warning.reason] = 1;
    }
    return out;
}

GaugeValues readyPodValues(const api::AppStatus& status) {
    GaugeValues out;
    for (const auto& [tier, pods] : status.podCounts()) {
        if (pods.ready) {
            out[tier] = static_cast<double>(*pods.ready);
        }
    }
    for (const auto& cluster : status.sharding->clusters) {
        if (cluster.database) {
            out["sharding"] += static_cast<double>(cluster.database->ready);
        }
    }
    return out;
}

GaugeValues downValues(const api::AppStatus& status) {
    const auto down = plan::tiersDown(status);
    return {down.begin(), down.end()};
}

GaugeValues startingValues(const api::AppStatus& status) {
    GaugeValues out;
    for (const auto& tier : status.startingTiers) {
        out[tier] = 1;
    }
    return out;
}

GaugeValues emptyClustersValue(const api::AppStatus& status) {
    return plan::regionsAwaitOnlyEmptyClusters(status) ? GaugeValues{{"", 1}} : GaugeValues();
}

GaugeValues inServiceValue(const api::AppStatus& status) {
    return {{"", plan::isInService(status) ? 1 : 0}};
}

GaugeValues targetValue(const api::ScalableApp& app) {
    const auto& percent = app.monitoring.availabilityTarget;
    return percent.empty() ? GaugeValues()
                           : GaugeValues{{"", base::decimalNumber(percent).value_or(0)}};
}

GaugeValues exportersValue(const api::ScalableApp& app) {
    return app.monitoring.exporters ? GaugeValues{{"", 1}} : GaugeValues();
}

GaugeValues queueLimitValues(const api::ScalableApp& app) {
    const auto limits = plan::queueLimits(app);
    return {limits.begin(), limits.end()};
}

struct SpecGauge {
    const char* name;
    const char* help;
    const char* label;
    GaugeValues (*values)(const api::ScalableApp& app);
};

constexpr auto kStatusGauges = std::to_array<plan::StatusMetric>(
    {{"scalableapp_condition",
      "Each condition of the ScalableApp: 1 if it is True, 0 if it is False, -1 if it is Unknown",
      "type", conditionValues},
     {"scalableapp_warning", "1 for each reason in the ScalableApp's status.warnings", "reason",
      warningValues}});

constexpr auto kOutageGauges = std::to_array<plan::StatusMetric>(
    {{"scalableapp_ready_pods", "The ready pods of each tier of the ScalableApp", "tier",
      readyPodValues},
     {"scalableapp_tier_down",
      "1 while a tier that visitors need has stopped serving and the ScalableApp is in service, "
      "else 0",
      "tier", downValues},
     {"scalableapp_tier_starting", "1 for each tier in the ScalableApp's status.startingTiers",
      "tier", startingValues},
     {"scalableapp_regions_await_empty_clusters",
      "1 while the ScalableApp's regions are out of sync only in clusters without a shard, else "
      "absent",
      "", emptyClustersValue},
     {"scalableapp_in_service",
      "0 in the ScalableApp's first start, in maintenance, while a release interrupts it as "
      "expected, and while it is scaled to zero, else 1",
      "", inServiceValue}});

constexpr auto kSpecGauges = std::to_array<SpecGauge>(
    {{"scalableapp_availability_target_percent", "The ScalableApp's monitoring.availabilityTarget",
      "", targetValue},
     {"scalableapp_exporters_enabled", "1 if the ScalableApp has monitoring.exporters, else absent",
      "", exportersValue},
     {"scalableapp_queue_max_length",
      "The maxLength of each queue, by its name in the brokers; +Inf without one", "queue",
      queueLimitValues}});

}  // namespace

void defineAppGauges(runtime::ObjectSeries& series) {
    for (const auto& gauge : kOutageGauges) {
        series.define(gauge.name, "gauge", gauge.help);
    }
    for (const auto& gauge : kStatusGauges) {
        series.define(gauge.name, "gauge", gauge.help);
    }
    for (const auto& gauge : kSpecGauges) {
        series.define(gauge.name, "gauge", gauge.help);
    }
}

void measureStatus(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                   const api::AppStatus& status) {
    for (const auto& gauge : kStatusGauges) {
        series.replace(key, {gauge.name, gauge.label}, gauge.values(status));
    }
    measureOutage(series, key, status);
}

void measureOutage(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                   const api::AppStatus& status) {
    for (const auto& gauge : kOutageGauges) {
        series.replace(key, {gauge.name, gauge.label}, gauge.values(status));
    }
}

void measureSpec(runtime::ObjectSeries& series, const kube::ObjectKey& key,
                 const api::ScalableApp& app) {
    for (const auto& gauge : kSpecGauges) {
        series.replace(key, {gauge.name, gauge.label}, gauge.values(app));
    }
}

void forgetAppGauges(runtime::ObjectSeries& series, const kube::ObjectKey& key) {
    for (const auto& gauge : kOutageGauges) {
        series.replace(key, {gauge.name, gauge.label}, {});
    }
    for (const auto& gauge : kStatusGauges) {
        series.replace(key, {gauge.name, gauge.label}, {});
    }
    for (const auto& gauge : kSpecGauges) {
        series.replace(key, {gauge.name, gauge.label}, {});
    }
}

}  // namespace reconcile
