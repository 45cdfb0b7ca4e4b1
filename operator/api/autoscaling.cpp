#include "api/autoscaling.h"

#include "api/fields.h"
#include "api/scalable_app.h"

namespace api {

void readAutoscaling(Fields& from, Autoscaling& out) {
    from.integer("minReplicas", out.minReplicas, 1, kMaxReplicas, "Minimum number of pods.");
    from.require("maxReplicas", "say how many pods there may be at most");
    from.integer("maxReplicas", out.maxReplicas, 1, kMaxReplicas, "Maximum number of pods.");
    from.integer("targetCPUUtilizationPercent", out.targetCPUUtilizationPercent, 1, 100,
                 "Target CPU utilization, as a percentage of the CPU request.");
    from.integer("scaleDownStabilizationSeconds", out.scaleDownStabilizationSeconds, 0, 3600,
                 "How long load must stay low before a scale-down, in seconds.");
    from.rule(out.minReplicas <= out.maxReplicas,
              "`minReplicas` must not be greater than `maxReplicas`: raise `maxReplicas` or lower "
              "`minReplicas`",
              {"self.minReplicas <= self.maxReplicas"});
}

void checkAutoscaling(Fields&, const ScalableApp&) {}

}  // namespace api
