#include "chaos/faults/unreached.h"

#include <set>

namespace chaos::faults {

std::string unusedTierWarning(const std::string& tier, const run::Status& status) {
    constexpr int64_t kNoiseMicroseconds = 50'000;
    static const std::set<std::string> kTiers{"Database", "Pooler", "Cache", "Queue", "Bucket"};
    const auto& all = status.measurements.value();
    if (!kTiers.contains(tier) || all.during.failed + all.after.failed + all.during.slow > 0 ||
        all.during.p99Microseconds > 2 * all.before.p99Microseconds + kNoiseMicroseconds) {
        return "";
    }
    return "nothing shows that the run's HTTP requests use the tier " + tier +
           ", because none failed or slowed down: if they do not, set load.path or load.journeys";
}

}  // namespace chaos::faults
