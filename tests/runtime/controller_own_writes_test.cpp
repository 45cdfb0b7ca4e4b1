// A key whose reconcile has written something waits until the stores have seen it.
#include <atomic>
#include <functional>
#include <utility>
#include <vector>

#include "controller_fixture.h"

namespace {

using namespace controller_test;

class OwnWrites : public ControllerTest {
  protected:
    using Writes = std::vector<std::pair<std::string, std::string>>;  // scopes and versions

    // The key's reconcile has written that once, and the key has changed since.
    runtime::Controller& changedAfter(
        Writes writes, std::function<bool(const std::string&, const std::string&)> reached) {
        auto& c = make(
            [this, writes = std::move(writes)](const ObjectKey& which, const auto& context) {
                if (!isMark(which)) {
                    calls.add();
                    for (const auto& [scope, version] : writes) {
                        context.wrote(scope, version);
                    }
                }
                return Outcome::done();
            },
            {.workers = 1, .reached = std::move(reached)});
        c.enqueue(key);
        settle();
        c.enqueue(key);
        settle();
        return c;
    }

    std::atomic<int> storeVersion{10};
};

TEST_F(OwnWrites, AreWaitedFor) {
    changedAfter({{"pods", "12"}, {"pods", "11"}}, [&](const auto& plural, const auto& version) {
        EXPECT_EQ(plural, "pods");
        return storeVersion >= std::stoi(version);
    });
    EXPECT_EQ(calls.count(), 1);
    storeVersion = 11;
    advance(100ms);
    settle();
    EXPECT_EQ(calls.count(), 1);
    storeVersion = 12;
    advance(100ms);
    calls.wait(2);
}

TEST_F(OwnWrites, AChangeOpensTheGateBeforeTheNextCheck) {
    auto& c = changedAfter({{"pods", "12"}}, [&](const auto&, const auto& version) {
        return storeVersion >= std::stoi(version);
    });
    storeVersion = 13;  // a newer event or a bookmark: the written object may be gone already
    c.enqueue(key);
    calls.wait(2);
}

TEST_F(OwnWrites, AStoreThatCatchesUpWakesWhoWaitsForIt) {
    auto& c = changedAfter({{"pods/ns", "12"}, {"services/ns", "14"}},
                           [&](const auto& scope, const auto& version) {
                               return scope == "services/ns" || storeVersion >= std::stoi(version);
                           });
    storeVersion = 11;
    c.cacheAdvanced("pods");
    settle();
    EXPECT_EQ(calls.count(), 1);
    storeVersion = 12;
    c.cacheAdvanced("deployments");
    settle();
    EXPECT_EQ(calls.count(), 1) << "not its store";
    c.cacheAdvanced("pods");  // and the clock stands still
    calls.wait(2);
}

TEST_F(OwnWrites, AVersionThatNeverComesDoesNotBlockForEver) {
    changedAfter({{"pods", "12"}}, [](const auto&, const auto&) { return false; });
    advance(4min);
    settle();
    EXPECT_EQ(calls.count(), 1);
    advance(1min);
    calls.wait(2);
}

}  // namespace
