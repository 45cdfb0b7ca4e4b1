// What is planned for a part of a tier reaches the tier's result.
#include "plan/common/merge.h"

#include <gtest/gtest.h>

namespace {

using namespace std::chrono_literals;

TEST(MergeIntents, KeepsEveryFieldOfEachPart) {
    const base::Json child{{"kind", "Pod"}};
    plan::TierIntents part;
    part.objects = {child};
    part.secrets.resize(1);
    part.commands.resize(1);
    part.scales.resize(1);
    part.annotations.resize(1);
    part.patches.resize(1);
    part.events.resize(1);
    part.replaced = {&child};
    part.staying = {&child};
    plan::TierIntents out;
    for (const auto after : {1s, 5s}) {
        part.requeueAfter = after;
        plan::mergeIntents(part, out);
    }
    for (const size_t count : {out.objects.size(), out.secrets.size(), out.commands.size(),
                               out.scales.size(), out.annotations.size(), out.patches.size(),
                               out.events.size(), out.replaced.size(), out.staying.size()}) {
        EXPECT_EQ(count, 2U);
    }
    EXPECT_EQ(out.requeueAfter, 1s);
}

}  // namespace
