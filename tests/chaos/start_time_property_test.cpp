// Random edits, pauses, incidents, waiting runs, restarts and restores around the times of a schedule.
// A model that knows only what was done says when a fault may start, and when one has to.
#include <random>

#include "chaos/model/restore.h"
#include "chaos/support/hourly.h"

namespace chaos::fake {
namespace {

constexpr auto kDeadline = 120s;
// The hold time of the steady state, and two minutes for the probe.
constexpr auto kPreparation = 122s;

class ScheduleHistory {
  public:
    explicit ScheduleHistory(unsigned seed) : random_(seed) {
        cluster_.eachWrite = [this] { checkForFault(); };
        cluster_.eachTurn = [this] { checkForFault(); };
    }

    // Goes through the next scheduled time, with or without trouble.
    void passNextTime() {
        if (chance(2)) {
            endAllTrouble();
        }
        for (int i = 0; i < 3; ++i) {
            cluster_.drive(1);
        }
        const auto due = dueBefore(now() + 1h);
        test_.jumpTo(std::chrono::floor<std::chrono::seconds>(due - kStart) - 2s);
        const bool isFree = !suspended_ && !paused_ && !restored_ && ready_ && !blocked_;
        const bool isCalm = chance(3);
        const int before = faults_;
        for (int step = 0; step < 8; ++step) {
            if (!isCalm && chance(2)) {
                act();
            }
            for (auto turns = random_() % 4; turns > 0; --turns) {
                cluster_.drive(1);
            }
        }
        cluster_.driveUntil([&] { return now() > due + 5s; });
        cluster_.drive(40);
        if (isFree && isCalm) {
            EXPECT_EQ(faults_, before + 1) << "missed " << base::formatTime(due) << log_;
            ++required;
        }
        if (chance(2)) {  // the trouble ends long after the time
            cluster_.clock.advance(std::chrono::minutes(5 + random_() % 20));
            endAllTrouble();
        }
        cluster_.drive(90);
        cluster_.clock.advance(5min);
        cluster_.drive(30);
    }

    int faults() const { return faults_; }
    int required = 0;

  private:
    bool chance(unsigned oneIn) { return random_() % oneIn == 0; }
    base::WallTime now() const { return cluster_.clock.wall(); }
    base::WallTime dueBefore(base::WallTime time) const {
        return std::chrono::floor<std::chrono::hours>(time - minute_) + minute_;
    }
    void note(const std::string& what) { log_ += "\n" + base::formatTime(now()) + " " + what; }

    void checkForFault() {
        int pods = 0;
        for (const auto& one : cluster_.server->all(kPods)) {
            pods += base::textAt(one, "/metadata/name").starts_with("shop-web") ? 1 : 0;
        }
        if (pods >= std::exchange(pods_, pods)) {
            return;
        }
        ++faults_;
        note("FAULT");
        const auto due = dueBefore(now());
        EXPECT_TRUE(!suspended_ && !paused_ && !restored_ && ready_) << log_;
        EXPECT_LE(now(), due + kDeadline + kPreparation + 1s) << log_;
        EXPECT_GE(due, timingChangedAt_) << log_;
        EXPECT_GT(due, std::exchange(lastStruck_, due)) << log_;
    }

    void changeTiming(const std::string& patch) {
        note(patch);
        test_.edit(patch);
        timingChangedAt_ = now();
    }
    void setSuspended(bool on) {
        suspended_ = on;
        changeTiming(base::dumpJson({{"spec", {{"suspend", on}}}}));
    }
    // Metadata has no generation, so the controller knows of such a change only if it sees it.
    void setMetadata(const char* map, const char* key, const base::Json& value) {
        changeTiming(base::dumpJson({{"metadata", {{map, {{key, value}}}}}}));
        cluster_.drive(1);
    }
    void setPaused(bool on) {
        paused_ = on;
        setMetadata("annotations", kPauseAnnotation, on ? base::Json("true") : base::Json());
    }
    void setReady(bool on) {
        note(on ? "Ready" : "incident");
        ready_ = on;
        test_.setReady(on);
    }
    void setBlocked(bool on) {
        note(on ? "another run waits" : "it is deleted");
        blocked_ = on;
        if (!on) {
            cluster_.server->drop(kChaosRuns, {"ns", "blocker"});
            return;
        }
        cluster_.unattended = {"blocker"};
        cluster_.server->put(kChaosRuns, {{"metadata", {{"namespace", "ns"}, {"name", "blocker"}}},
                                          {"spec", faultCase("PodKill").spec}});
    }

    // As Velero does: new objects without status and owners.
    void restore() {
        note("restore");
        auto objects = cluster_.runs();
        objects.push_back(test_.schedule());
        cluster_.server->drop(kChaosSchedules, {"ns", "hourly"});
        for (const auto& object : objects) {
            auto metadata = object.at("metadata");
            for (const char* field : {"uid", "resourceVersion", "generation", "creationTimestamp",
                                      "ownerReferences", "finalizers"}) {
                metadata.erase(field);
            }
            metadata["labels"][kRestoreLabel] = "restore-" + std::to_string(random_());
            const auto name = base::textAt(metadata, "/name");
            if (name != "blocker" &&
                base::at(object, "/metadata/labels/velero.io~1restore-name") == nullptr) {
                cluster_.server->put(name == "hourly" ? kChaosSchedules : kChaosRuns,
                                     {{"metadata", metadata}, {"spec", object.at("spec")}});
            }
        }
        restored_ = true;
    }

    void act() {
        // An edit of a restored schedule would release it, which the model keeps apart.
        switch (restored_ ? 3 + random_() % 3 : random_() % 7) {
            case 0:
                minute_ = (minute_ + 59min) % 60min;  // a time that has just passed
                return changeTiming(base::dumpJson(
                    {{"spec", {{"schedule", std::to_string(minute_.count()) + " * * * *"}}}}));
            case 1:
                return setSuspended(!suspended_);
            case 2:
                return setPaused(!paused_);
            case 3:
                return setReady(!ready_);
            case 4:
                return setBlocked(!blocked_);
            case 5:
                note("the controller is down");
                return cluster_.restartAfter(std::chrono::seconds(chance(2) ? 5 : random_() % 900));
            default:
                return restore();
        }
    }

    void endAllTrouble() {
        if (std::exchange(restored_, false)) {
            cluster_.drive(1);
            setMetadata("labels", kRestoreLabel, base::Json());
        }
        for (const auto& [isOn, set] : {std::pair(suspended_, &ScheduleHistory::setSuspended),
                                        std::pair(paused_, &ScheduleHistory::setPaused),
                                        std::pair(blocked_, &ScheduleHistory::setBlocked)}) {
            if (isOn) {
                (this->*set)(false);
            }
        }
        if (!ready_) {
            setReady(true);
        }
    }

    Hourly test_{R"({"startingDeadlineSeconds": 120, "successfulRunsHistoryLimit": 1,
        "failedRunsHistoryLimit": 1, "experiment": {"safety": {"abortAfterSeconds": 3000}}})"};
    Cluster& cluster_ = test_.cluster;
    std::mt19937 random_;
    std::chrono::minutes minute_{0};
    bool suspended_ = false;
    bool paused_ = false;
    bool restored_ = false;
    bool ready_ = true;
    bool blocked_ = false;
    base::WallTime timingChangedAt_;
    base::WallTime lastStruck_;
    int pods_ = 3;
    int faults_ = 0;
    std::string log_;
};

class StartTimes : public testing::TestWithParam<unsigned> {};

TEST_P(StartTimes, NoFaultStartsOutsideItsTimeAndNoFreeTimeIsMissed) {
    ScheduleHistory history(GetParam());
    for (int time = 0; time < 25 && !HasFailure(); ++time) {
        history.passNextTime();
    }
    EXPECT_GT(history.required, 0);
    EXPECT_LT(history.faults(), 25);
}

INSTANTIATE_TEST_SUITE_P(Seeds, StartTimes, testing::Range(0U, 4U));

}  // namespace
}  // namespace chaos::fake
