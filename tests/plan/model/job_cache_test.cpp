// A cache gets volumes when a worker's lists come, and keeps them when the lists go.
#include "plan/model/short_walks.h"

namespace model_test {
namespace {

constexpr const char* kAddWorkerWithLists =
    R"({"workers": [{"name": "mail", "redis": {"lists": ["jobs"]}}]})";

TEST(ListsInACache, ComeAndGo) {
    for (const char* cache : {R"({"cache": {}})", R"({"cache": {"highlyAvailable": false}})"}) {
        SCOPED_TRACE(cache);
        expectEveryPromiseKept(
            {stepOf(cache), stepOf(kAddWorkerWithLists), stepOf(R"({"workers": null})")});
    }
}

TEST(ListsInACache, GoOrMoveToTheSessionsWhileItGetsVolumes) {
    for (const char* next :
         {R"({"workers": null})", R"({"cache": {"purpose": "CacheAndSession"}})"}) {
        for (const int rounds : {2, 5, 8, 12}) {
            SCOPED_TRACE(next + std::to_string(rounds));
            expectEveryPromiseKept({stepOf(R"({"cache": {"highlyAvailable": false}})"),
                                    stepOf(kAddWorkerWithLists, rounds), stepOf(next)},
                                   1);
        }
    }
}

}  // namespace
}  // namespace model_test
