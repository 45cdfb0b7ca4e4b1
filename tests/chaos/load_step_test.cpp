// What a LoadStep reports about the time of its load and the time after it.
#include <gtest/gtest.h>

#include "base/json.h"
#include "chaos/faults/faults.h"
#include "chaos/support/samples.h"

namespace load_step_test {
namespace {

using namespace chaos;
using namespace std::chrono_literals;

// The step lasts from second 20 to second 40, and the run until second 70.
std::optional<run::LoadStepMeasure> measuredWithErrorsUntil(int64_t end) {
    run::Seen seen;
    seen.series = fake::series(70, 50, fake::kStart, [&](probe::Second& one) {
        if (one.second >= 20 && one.second < end) {
            fake::fail(one, 40, probe::Outcome::Timeout);
            one.lastErrorMs = one.second * 1000 + 900;
        }
    });
    seen.stepSeries = fake::series(20, 200, fake::kStart + 20s, [](probe::Second& one) {
        fake::fail(one, 150, probe::Outcome::Timeout);
    });
    run::Run ended;
    ended.status.measurements.emplace();
    ended.status.observedUntil = fake::kStart + 70s;
    faults::loadStep().conclude({ended, seen}, ended.status);
    return api::fromJson<run::Status>(api::toJson(ended.status))
        .measurements.value_or(run::Measurements())
        .loadStep;
}

TEST(LoadStepResult, HasTheServedRateAndHowLongErrorsOutlastedIt) {
    EXPECT_EQ(measuredWithErrorsUntil(40), (run::LoadStepMeasure{250, 60, 0, true}));
    EXPECT_EQ(measuredWithErrorsUntil(48), (run::LoadStepMeasure{250, 60, 7900, true}));
    EXPECT_EQ(measuredWithErrorsUntil(70), (run::LoadStepMeasure{250, 60, 29900, false}));
}

}  // namespace
}  // namespace load_step_test
