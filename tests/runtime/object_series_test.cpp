#include "runtime/object_series.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "runtime/metrics.h"

namespace {

TEST(ObjectSeries, WritesWhatThePrometheusLibraryWrites) {
    const std::string odd = "a\"b\\c\nd";
    for (const char* label : {"cache", "result"}) {
        for (double value : {0.0, 1.0, 0.25, 1e6, 123456789012.0}) {
            runtime::Metrics library;
            library.define("hits_total", runtime::Metrics::Kind::Counter, "Hits");
            library.count("hits_total", {{"namespace", "ns"}, {"name", "shop"}, {label, odd}},
                          value);
            runtime::Metrics ours;
            ours.ofObjects().define("hits_total", "counter", "Hits");
            for (double by : {value / 2, -1.0, value / 2}) {
                ours.ofObjects().add({"ns", "shop"}, {"hits_total", label, odd}, by);
            }
            EXPECT_EQ(ours.text(), library.text());
        }
    }
}

TEST(ObjectSeries, AReplacementRemovesTheOtherSeriesOfThatMetricAndObject) {
    runtime::ObjectSeries series;
    series.define("size", "gauge", "Help");
    series.replace({"ns", "a"}, {"size", "shard"}, {{"old", 1}, {"kept", 2}});
    series.replace({"ns", "b"}, {"size", "shard"}, {{"other", 3}});
    series.replace({"ns", "a"}, {"size", "shard"}, {{"kept", 4}});
    std::string page;
    series.appendTo(page);
    EXPECT_THAT(page, testing::AllOf(testing::HasSubstr("shard=\"kept\"} 4"),
                                     testing::HasSubstr("shard=\"other\"} 3"),
                                     testing::Not(testing::HasSubstr("old"))));
}

TEST(ObjectSeries, SeriesOfAMetricStandTogetherAndRemovedOnesAreGone) {
    runtime::ObjectSeries series;
    for (const char* metric : {"open", "ready", "stalled"}) {
        series.define(metric, "gauge", "Help");
        series.set({"ns", "a"}, {metric}, 1);
        series.set({"ns", "b"}, {metric}, 1);
    }
    series.set({"ns", "b"}, {"ready"}, 0);
    series.remove({"ns", "a"}, {"open"});
    series.remove({"ns", "b"}, {"open"});
    series.remove({"ns", "a"}, {"stalled"});
    series.remove({"ns", "never"}, {"ready"});
    std::string page;
    series.appendTo(page);
    EXPECT_EQ(page, R"(# HELP ready Help
# TYPE ready gauge
ready{name="a",namespace="ns"} 1
ready{name="b",namespace="ns"} 0
# HELP stalled Help
# TYPE stalled gauge
stalled{name="b",namespace="ns"} 1
)");
}

}  // namespace
