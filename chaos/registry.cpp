// The lists of tiers and expectations. README.md says what each entry has to bring.
#include "chaos/topology/topology.h"
#include "chaos/verdict/expectations.h"
#include "chaos/verdict/journeys.h"
#include "chaos/verdict/recovery.h"
#include "chaos/verdict/throughput.h"

namespace chaos {

const std::vector<topology::Tier>& topology::tiers() {
    static const std::vector<Tier> all{{"Web", "web"},           {"LoadBalancer", "loadBalancer"},
                                       {"CDN", "cdn"},           {"Database", "database", true},
                                       {"Cache", "cache", true}, {"Queue", "queue", true},
                                       {"Workers", "workers"},   {"Pooler", "pooler"},
                                       {"Bucket", "bucket"}};
    return all;
}

const std::vector<verdict::Expectation>& verdict::expectations() {
    static const std::vector<Expectation> all{
        {"webErrorPercent", asksWebErrors, judgeWebErrors},
        {"maxErrorSeconds", asksErrorSeconds, judgeErrorSeconds},
        {"peakErrorPercent", asksPeakErrors, judgePeakErrors},
        {"maxReadOutageSeconds", asksReadOutage, judgeReadOutage},
        {"redundancyRestoredSeconds", asksRedundancy, judgeRedundancy},
        {"failover", asksFailover, judgeFailover},
        {"maxWriteOutageSeconds", asksWriteOutage, judgeWriteOutage},
        {"lostWrites", asksLostWrites, judgeLostWrites},
        {"queue", asksQueue, judgeQueue},
        {"autoscaling", asksAutoscaling, judgeAutoscaling},
        {"minRequestsPerSecond", asksMinRate, judgeMinRate},
        {"backlogClearedSeconds", asksBacklogCleared, judgeBacklogCleared},
        {"maxP99Milliseconds", asksLatency, judgeLatency},
        {"reportedWithinSeconds", asksReported, judgeReported},
        {"journeys", asksJourneys, judgeJourneys},
        {"noFindings", asksNoFindings, judgeNoFindings}};
    return all;
}

}  // namespace chaos
