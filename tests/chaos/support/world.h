// A minimal simulation around one chaos run, with its own clock. It has pods that die and are
// replaced, a probe that sends load, and a chaos process that can crash after any write or action.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "chaos/run/machine.h"
#include "chaos/support/samples.h"

namespace chaos::fake {

class World {
  public:
    World() {
        run.namespace_ = "ns";
        run.name = "kill-1";
        run.uid = "run-uid";
        run.spec = usualSpec();
        pods = chaos::fake::pods(3);
    }

    // --- Settings for tests
    run::Run run;  // Only `run.status` survives a crash.
    std::optional<topology::App> app = usualApp(3);
    std::vector<topology::Pod> pods;
    std::chrono::milliseconds grace = 1500ms;  // The time that a deleted pod takes to end.
    std::chrono::milliseconds replacement =
        3000ms;  // The time from a deletion until the replacement serves; 0 means never.
    std::chrono::milliseconds probeStart = 2000ms;
    std::optional<base::WallTime> probeDies;
    std::function<void(probe::Second&, const World&)> traffic;  // Can alter each probe second.
    std::function<void(World&)> eachLook;
    std::chrono::milliseconds probeClock{0};  // How far the probe's clock is ahead.
    // A hook that can alter the ledger probe's log, which shows no problem by default.
    std::function<void(probe::Series&, const World&)> ledger;
    // Returns the log of the pod that adds a fault's extra load, after it has run for `seconds`.
    std::function<probe::Series(base::WallTime start, int64_t seconds)> stepLog;
    std::chrono::seconds stepLasts{0};
    // Returns the closing check's last attempt, once the probe's load has stopped.
    std::function<probe::ClosingAttempt(const World&)> closing;
    std::map<std::string, int64_t> desired;
    std::optional<std::vector<topology::CpuUse>> cpu;
    std::string otherRun;
    int crashAfterWrite = -1;
    int crashAfterAction = -1;
    std::chrono::milliseconds downFor = 2000ms;

    // --- Results
    base::WallTime now = kStart;
    std::set<std::string> killed;
    int deletes = 0;
    int writes = 0;
    int acted = 0;
    bool probeThere = false;
    int probesMade = 0;
    std::optional<base::WallTime> loadStoppedAt;  // When load stopped for a closing check.
    std::optional<probes::PodRequest> stepPod;    // The last load step pod that was created.
    int stepPodsMade = 0;
    std::vector<run::Phase> phases;
    std::vector<run::Note> notes;

    void runToEnd() {
        for (int i = 0; i < 5000 && !over_; ++i) {
            turn();
        }
    }
    bool over() const { return over_; }
    int64_t serving() const { return topology::readyCount(pods); }
    base::WallTime startOf(const probe::Second& second) const {
        return probeCreated_ + probeStart + std::chrono::seconds(second.second);
    }
    const std::vector<probe::Second>& seconds() const { return history_; }

  private:
    void turn() {
        if (eachLook) {
            eachLook(*this);
        }
        move();
        auto seen = look();
        auto step = run::next(run, seen);
        results_.clear();
        if (step.status != run.status) {
            if (step.status.phase != run.status.phase) {
                phases.push_back(step.status.phase);
            }
            run.status = step.status;
            notes.insert(notes.end(), step.notes.begin(), step.notes.end());
            if (writes++ == crashAfterWrite) {
                return crash();
            }
        }
        lastLook_ = seen.now;
        for (const auto& action : step.actions) {
            act(action);
            if (acted++ == crashAfterAction) {
                results_.clear();
                return crash();
            }
        }
        over_ = !step.lookAgain && step.actions.empty();
        now += step.lookAgain.value_or(0ms) + 20ms;
    }

    // Simulates a restart: the new process knows only the stored status.
    void crash() {
        lastLook_.reset();
        now += downFor;
    }

    run::Seen look() {
        run::Seen seen;
        seen.lastLook = lastLook_;
        auto needs = run::needs(run);
        seen.now = now;
        seen.chance = 12345;
        seen.otherRun = needs.otherRuns ? otherRun : "";
        seen.app = needs.app ? app : std::nullopt;
        seen.pods = needs.pods ? pods : std::vector<topology::Pod>();
        if (needs.probe && probeThere) {
            seen.probe.uid = "probe-" + std::to_string(probesMade);
            seen.probe.running = probeRuns();
            seen.probe.ended = probeDies && now >= *probeDies;
            seen.probe.deleting = loadStoppedAt.has_value();
        }
        if (needs.series && seen.probe.running) {
            seen.series = log();
        }
        if (needs.tail && seen.probe.running) {
            seen.tail = log();
        }
        if (needs.ledger && !ledgerUid_.empty()) {
            seen.ledger.uid = ledgerUid_;
            seen.ledger.running = now >= ledgerCreated_ + probeStart;
            if (needs.series && seen.ledger.running) {
                seen.ledgerSeries.emplace().views.push_back(
                    {run.spec.load.messagesPerSecond ? run::kMessages : run::kWrites, ledgerLog()});
            }
        }
        seen.desired = desired;
        seen.cpu = needs.cpu ? cpu : std::nullopt;
        if (needs.step && stepStart_) {
            const auto ran = std::chrono::floor<std::chrono::seconds>(now - *stepStart_);
            seen.step.uid = "step";
            seen.step.ended = ran >= stepLasts;
            const auto lines = stepLog(*stepStart_, std::min(ran, stepLasts).count());
            seen.stepSeries = needs.series ? std::optional(lines) : std::nullopt;
            seen.stepTail = needs.stepTail ? std::optional(lines) : std::nullopt;
        }
        seen.results = results_;
        return seen;
    }

    // Returns the ledger probe's log, with a read-back of all writes as of now.
    probe::Series ledgerLog() const {
        auto start = ledgerCreated_ + probeStart;
        auto rate =
            run.spec.load.messagesPerSecond.value_or(run.spec.load.writesPerSecond.value_or(0));
        auto past = std::chrono::floor<std::chrono::seconds>(now - start - 100ms).count();
        auto out = series(std::max<int64_t>(0, past), rate, start);
        out.readBack = probe::ReadBack{.at = now, .acknowledged = past * rate, .problem = ""};
        if (ledger) {
            ledger(out, *this);
        }
        return out;
    }

    bool probeRuns() const {
        return now >= probeCreated_ + probeStart && !(probeDies && now >= *probeDies);
    }

    // Returns the probe's log. Each second appears there 1.1 s after it ends.
    probe::Series log() {
        auto start = probeCreated_ + probeStart;
        auto rate = run.spec.load.requestsPerSecond;
        auto out = series(0, rate, start + probeClock);
        while (!(loadStoppedAt.value_or(now) <
                 start + std::chrono::seconds(history_.size() + 1) + 1100ms)) {
            probe::Second second;
            second.second = static_cast<int64_t>(history_.size());
            second.sent = rate;
            second.outcomes[0] = rate;
            second.latency.add(2ms, rate);
            second.writtenAt = start + std::chrono::seconds(second.second + 1) + 1050ms;
            auto begin = start + std::chrono::seconds(second.second);
            if (outageFrom_ && begin + 1s > *outageFrom_ && (!outageTo_ || begin < *outageTo_)) {
                fail(second, rate, probe::Outcome::Connect);
            }
            if (traffic) {
                traffic(second, *this);
            }
            second.writtenAt += probeClock;
            history_.push_back(second);
        }
        out.seconds = history_;
        if (closing && loadStoppedAt && now >= *loadStoppedAt + 2s) {
            out.closing = closing(*this);
        }
        return out;
    }

    void act(const run::Action& action) {
        run::ActionResult result{.action = action, .error = "", .transient = false};
        if (const auto* kill = std::get_if<run::KillPod>(&action)) {
            ++deletes;
            auto* found = find(kill->name);
            if (found == nullptr) {
                result.error = "404 NotFound";
            } else if (found->uid != kill->uid) {
                result.error = "409 Conflict: the UID in the precondition";
            } else {
                found->deletedAt = std::chrono::floor<std::chrono::seconds>(now);
                deaths_.push_back({kill->uid, now + grace});
                killed.insert(kill->uid);
                if (replacement > 0ms) {
                    births_.emplace_back(now + replacement, *found);
                }
                if (serving() == 0) {
                    outageFrom_ = now;
                }
            }
            results_.push_back(result);
        } else if (const auto* create = std::get_if<run::CreateProbe>(&action)) {
            if (stepLog && create->pod.name == probes::stepName(run.name)) {
                stepPod = create->pod;
                stepStart_ = now;
                ++stepPodsMade;
            } else if (create->pod.ledger) {
                ledgerUid_ = "ledger";
                ledgerCreated_ = now;
            } else if (!probeThere) {
                probeThere = true;
                probeCreated_ = now;
                history_.clear();
                ++probesMade;
            }
        } else if (const auto* remove = std::get_if<run::RemoveProbe>(&action)) {
            if (remove->uid == "step") {
                stepStart_.reset();
                return;
            }
            if (remove->graceSeconds) {
                loadStoppedAt = now;
                probeGoneAt_ = now + std::chrono::seconds(*remove->graceSeconds);
                return;
            }
            bool ofLedger = remove->uid == ledgerUid_;
            ledgerUid_ = ofLedger ? "" : ledgerUid_;
            probeThere = probeThere && ofLedger;
        }
    }

    topology::Pod* find(const std::string& name) {
        for (auto& one : pods) {
            if (one.name == name) {
                return &one;
            }
        }
        return nullptr;
    }

    void move() {
        probeThere = probeThere && !(probeGoneAt_ && now >= *probeGoneAt_);
        std::erase_if(deaths_, [&](const auto& death) {
            if (now < death.second) {
                return false;
            }
            std::erase_if(pods, [&](const auto& one) { return one.uid == death.first; });
            return true;
        });
        std::erase_if(births_, [&](const auto& birth) {
            if (now < birth.first) {
                return false;
            }
            pods.push_back(pod(100 + static_cast<int>(++born_)));
            pods.back().createdAt = birth.second.deletedAt;
            pods.back().readyChangedAt = now;
            pods.back().tier = birth.second.tier;
            pods.back().worker = birth.second.worker;
            if (const auto& like = birth.second; !like.role.empty()) {  // A member keeps its name.
                pods.back().name = like.name;
                pods.back().role = "Replica";
            }
            outageTo_ = outageFrom_ && !outageTo_ ? std::optional(now) : outageTo_;
            return true;
        });
    }

    bool over_ = false;
    std::optional<base::WallTime> lastLook_;
    std::vector<run::ActionResult> results_;
    std::vector<std::pair<std::string, base::WallTime>> deaths_;
    std::vector<std::pair<base::WallTime, topology::Pod>> births_;
    std::optional<base::WallTime> stepStart_;
    std::string ledgerUid_;  // Empty if there is no ledger pod.
    base::WallTime ledgerCreated_;
    int64_t born_ = 0;
    base::WallTime probeCreated_;
    std::optional<base::WallTime> probeGoneAt_;
    std::vector<probe::Second> history_;
    std::optional<base::WallTime> outageFrom_;
    std::optional<base::WallTime> outageTo_;
};

}  // namespace chaos::fake
