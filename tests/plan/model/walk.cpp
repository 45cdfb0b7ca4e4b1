#include "plan/model/walk.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

#include "cli/common/yaml.h"
#include "cli/status/remedies.h"

namespace model_test {
namespace {

using base::Json;
using base::textAt;
using namespace std::chrono_literals;

constexpr const char* kFirstSpecOfAWalk = R"({"web": {"image": "shop:1"}})";
constexpr int kEditsBeforeInstall = 5;
constexpr int kManifestsAfterInstall = 9;
constexpr int kFreeEditsOfAManifest = 2;
constexpr int kNewValuesOfAManifest = 3;
constexpr int kMostRoundsUntilRest = 400;

Json withBrokenField(Json spec, const Step& step) {
    const auto& pointer = step.broken;
    if (pointer == "/migration" && spec.contains("migration")) {
        spec["migration"]["args"] = Json::array({kFailingArgument});
    } else if (pointer.ends_with("/image") &&
               base::at(spec, pointer.substr(0, pointer.rfind('/'))) != nullptr) {
        auto broken = spec;
        broken[Json::json_pointer(pointer)] = step.crashes ? kCrashingImage : kBrokenImage;
        // `loadBalancer.image`, for one, needs more than its section.
        if (api::parseScalableApp({{"apiVersion", api::kApiVersion},
                                   {"kind", api::kKind},
                                   {"metadata", {{"name", "shop"}}},
                                   {"spec", broken}})) {
            return broken;
        }
    }
    return spec;
}

bool namesRemedy(const ModelCluster& cluster) {
    const auto& status = cluster.status();
    return !textAt(status, "/rootCause/fix").empty() || !cluster.lastPlan().refusals.empty() ||
           !cli::remedyFor(
                textAt(status, "/rootCause/reason"),
                {.namespace_ = "ns", .app = "shop", .tier = textAt(status, "/rootCause/tier")})
                .empty();
}

// `step` does one round. Time passes only when nothing else is left to do.
void bringToRest(ModelCluster& cluster, const std::function<bool()>& step) {
    int quiet = 0;
    for (int rounds = 0; quiet < 2; ++rounds) {
        if (rounds > kMostRoundsUntilRest) {
            std::string commands;
            for (const auto& command : cluster.lastPlan().commands) {
                commands += "; " + command.method + " " + command.path + " " + command.body;
            }
            for (const auto& note : cluster.lastPlan().annotations) {
                commands += "; " + note.name + " " + note.annotation + "=" + note.value;
            }
            throw Violation(rule::kRest, "it never comes to rest" + commands);
        }
        if (step()) {
            continue;
        }
        const auto wait = cluster.lastPlan().requeueAfter;
        if (const auto next = cluster.timeUntilNextPod()) {
            // Fewer plans than the operator would make, but each pod's last moment has one.
            cluster.reconcileAfter(*next > 1s ? *next - 1s : *next);
            continue;
        }
        // A canary's share expires unless it is renewed, also while its rollout needs help.
        const bool onlyRenewsShare =
            !textAt(cluster.status(), "/canary/shareUntil").empty() && namesRemedy(cluster);
        if (!wait || *wait > 1h || onlyRenewsShare) {
            break;
        }
        quiet = cluster.reconcileAfter(*wait) ? 0 : quiet + 1;
    }
}

std::string reasonOfReady(const ModelCluster& cluster) {
    const auto* ready = api::findCondition(cluster.app().status.conditions, "Ready");
    return ready == nullptr ? "no condition" : ready->reason + ": " + ready->message;
}

// A canary needs visitors.
bool awaitsEndOfMaintenance(const ModelCluster& cluster) {
    return cluster.app().maintenance.enabled &&
           textAt(cluster.status(), "/canary/step") == "Suspended";
}

std::string describeCluster(const ModelCluster& cluster) {
    std::string out = "# In the end, Ready says " + reasonOfReady(cluster);
    if (const auto step = textAt(cluster.status(), "/canary/step"); !step.empty()) {
        out += "\n# The canary's step is " + step;
    }
    out += "\n# Pods:";
    for (const auto& [name, pod] : cluster.all("Pod")) {
        out += " " + name +
               (pod.terminating ? " (terminating)"
                : pod.isReady() ? ""
                                : " (unready)");
    }
    out += "\n# Services:";
    for (const auto& [name, service] : cluster.all("Service")) {
        const auto tier = textAt(service.object, "/spec/selector/scalableapp.dev~1tier");
        out += " " + name + (tier.empty() ? "" : " (to " + tier + ")");
    }
    return out + "\n";
}

class Walker {
  public:
    explicit Walker(const Distortion& distortion) {
        if (distortion) {
            cluster_.distortPlan = [this, distortion](plan::Plan& planned) {
                distortion(cluster_, planned);
            };
        }
    }

    WalkResult run(const std::vector<Step>& steps) {
        try {
            for (const auto& step : steps) {
                ++result_.stepsTaken;
                take(step);
            }
            if (!atRest_ || applied_ != spec_) {
                take({.edit = editByPatch("{}")});
            }
        } catch (const Violation& violation) {
            result_.violation = violation;
            result_.story += describeCluster(cluster_);
        }
        return std::move(result_);
    }

  private:
    void take(const Step& step) {
        if (cluster_.lastPlan().refusals.empty()) {
            // The last plan is about the last manifest only if the operator has seen that.
            accepted_ =
                base::intAt(cluster_.status(), "/observedGeneration") == cluster_.app().generation
                    ? spec_
                    : accepted_;
        } else if (step.mayUndo && step.mayUndo(spec_, accepted_)) {
            spec_ = accepted_;
        }
        if (auto next = step.edit.apply(spec_)) {
            spec_ = std::move(*next);
        }
        std::mt19937 random(step.seed);
        cluster_.obstacles = {};
        if (auto manifest = withBrokenField(spec_, step); manifest != applied_) {
            applied_ = std::move(manifest);
            cluster_.replaceSpec(applied_);
            ++result_.edits;
        }
        atRest_ = false;
        if (step.rounds == 0) {
            return;
        }
        promises_.noteEdit();
        result_.manifests.push_back(applied_);
        result_.story += "---\n" + cli::toYaml({{"apiVersion", api::kApiVersion},
                                                {"kind", api::kKind},
                                                {"metadata", {{"name", "shop"}}},
                                                {"spec", applied_}});
        suffer(step.mishap, random);
        if (step.rounds == kUntilRest) {
            result_.story += "# It comes to rest.\n";
            bringToRest(cluster_, [&] { return cluster_.stepMost(random); });
            checkAtRest();
        } else {
            result_.story +=
                "# The next edit comes after " + std::to_string(step.rounds) + " rounds.\n";
            runRounds(step.rounds, random);
        }
        // An operator that only observes would hide the rest of the walk.
        spec_.erase("management");
    }

    void runRounds(int rounds, std::mt19937& random) {
        while (rounds-- > 0 && cluster_.stepMost(random)) {
        }
    }

    // Each is as long as the spec allows.
    bool setObstacle(Mishap mishap) {
        const auto& app = cluster_.app();
        if (mishap == Mishap::PodsStartSlowly) {
            result_.story += "# Each pod starts just before the deadline.\n";
            cluster_.obstacles.podStart = std::chrono::seconds(app.progressDeadlineSeconds * 4 / 5);
        } else if (mishap == Mishap::MigrationIsLong && app.migration) {
            result_.story += "# The migration ends just before its timeout.\n";
            cluster_.obstacles.migration = std::chrono::seconds(app.migration->timeoutSeconds - 1);
        } else if (mishap == Mishap::QuotaIsTight) {
            result_.story += "# The quota has room for one further web pod.\n";
            cluster_.obstacles.tightQuota = true;
        }
        return mishap >= Mishap::PodsStartSlowly;
    }

    void suffer(Mishap mishap, std::mt19937& random) {
        if (mishap == Mishap::None || setObstacle(mishap)) {
            return;
        }
        runRounds(static_cast<int>(random() % 8), random);
        if (mishap == Mishap::VariableIsAdded) {
            result_.story += "# Somebody adds a variable to the Deployments.\n";
            promises_.noteForeignEdit();
            cluster_.addForeignVariable();
        } else if (mishap == Mishap::OperatorCrashes) {
            result_.story += "# The operator crashes.\n";
            cluster_.crashOperatorAfter(static_cast<int>(random() % 4));
        } else if (mishap == Mishap::StatusIsLost) {
            result_.story += "# The status is lost.\n";
            cluster_.loseStatus();
        } else {
            const std::string tier = mishap == Mishap::EdgesFail ? "cdn" : "loadBalancer";
            result_.story += "# The pods of " + tier + " are unready for a while.\n";
            promises_.noteFailedPods();
            cluster_.breakPods(tier);
            runRounds(8, random);
            cluster_.mendPods(tier);
        }
    }

    void checkAtRest() {
        if (cluster_.reconcileAfter(0s)) {
            throw Violation(rule::kRest, "a further reconcile writes");
        }
        atRest_ = true;
        if (applied_.contains("management") || awaitsEndOfMaintenance(cluster_)) {
            return;
        }
        const bool isRefused = !cluster_.lastPlan().refusals.empty();
        if (!cluster_.isReady() && !namesRemedy(cluster_)) {
            throw Violation(rule::kRest, reasonOfReady(cluster_));
        }
        if (applied_ != spec_ || isRefused) {
            return;
        }
        ModelCluster fresh(base::dumpJson(applied_));
        bringToRest(fresh, [&] { return fresh.stepWithFewPlans(); });
        if (!cluster_.isReady()) {
            throw Violation(fresh.isReady() ? rule::kUndo : rule::kRest, reasonOfReady(cluster_));
        }
        const auto& releases = base::arrayAt(cluster_.status(), "/web/releases");
        if (releases.empty() || !releases.back().contains("servedAt")) {
            throw Violation(rule::kServed, base::dumpJson(releases));
        }
        promises_.noteRest();
        ++result_.comparisons;
        std::string text;
        for (const auto& difference : differencesBetween(cluster_, fresh)) {
            text += "\n  " + difference;
        }
        if (!text.empty()) {
            throw Violation(rule::kFresh, text);
        }
    }

    ModelCluster cluster_{kFirstSpecOfAWalk};
    Promises promises_{cluster_};
    Json spec_ = base::parseJson(kFirstSpecOfAWalk).value();
    Json applied_ = spec_;   // with its broken field
    Json accepted_ = spec_;  // the last one of which the operator refused nothing
    bool atRest_ = false;
    WalkResult result_;
};

std::string drawBrokenField(const Json& spec, std::mt19937& random) {
    std::vector<std::string> fields(3, "/web/image");
    for (const std::string section :
         {"loadBalancer", "cdn", "database", "cache", "queue", "workers/0", "migration"}) {
        if (base::at(spec, "/" + section) != nullptr) {
            fields.push_back("/" + section + (section == "migration" ? "" : "/image"));
        }
    }
    return fields[random() % fields.size()];
}

}  // namespace

std::vector<Step> drawWalk(const Edits& edits, uint32_t seed) {
    constexpr std::array kMishaps{
        Mishap::OperatorCrashes, Mishap::OperatorCrashes, Mishap::StatusIsLost,
        Mishap::StatusIsLost,    Mishap::BalancersFail,   Mishap::EdgesFail,
        Mishap::VariableIsAdded, Mishap::VariableIsAdded, Mishap::PodsStartSlowly,
        Mishap::PodsStartSlowly, Mishap::MigrationIsLong, Mishap::MigrationIsLong,
        Mishap::QuotaIsTight,    Mishap::QuotaIsTight};
    std::mt19937 random(seed);
    const auto sections = edits.drawSections(random);
    auto spec = base::parseJson(kFirstSpecOfAWalk).value();
    std::vector<Step> out;
    const auto add = [&](Edit edit) -> Step& {
        spec = edit.apply(spec).value();
        return out.emplace_back(
            Step{.edit = std::move(edit), .rounds = 0, .seed = static_cast<uint32_t>(random())});
    };
    // Only with a canary is there a promise about every change of the processes.
    if (const auto release = random() % 4; release < 2) {
        add(editByPatch(R"({"web": {"canary": {}}})"));
    } else if (release == 2) {
        add(editByPatch(R"({"web": {"rollout": "Recreate"}})"));
    }
    if (random() % 2 == 0) {
        add(editByPatch(R"({"migration": {"command": ["up"], "timeoutSeconds": 3600}})"));
    }
    for (int i = 0; i < kEditsBeforeInstall; ++i) {
        add(edits.draw(spec, sections, random));
    }
    out.back().rounds = kUntilRest;
    auto share = edits.shareOf(seed);
    std::ranges::shuffle(share, random);
    std::string broken;
    for (size_t left = kManifestsAfterInstall; left > 0; --left) {
        const size_t first = out.size();
        spec.erase("management");
        // These often remove a tier, so they come before the fields of the share.
        for (int i = 0; i < kFreeEditsOfAManifest; ++i) {
            add(edits.draw(spec, sections, random));
        }
        for (size_t count = (share.size() + left - 1) / left; count > 0; --count) {
            if (auto edit = edits.drawChange(spec, *share.back(), random)) {
                add(std::move(*edit));
            }
            share.pop_back();
        }
        for (int i = 0; i < kNewValuesOfAManifest; ++i) {
            if (auto edit = edits.drawNewValue(spec, random)) {
                add(std::move(*edit));
            }
        }
        if (random() % 2 == 0) {
            add(drawImage(random));
        }
        out[first].mayUndo = [&edits](const Json& from, const Json& to) {
            return edits.allowsChange(from, to);
        };
        if (random() % (broken.empty() ? 6 : 2) == 0) {
            broken = broken.empty() ? drawBrokenField(spec, random) : "";
        }
        auto& step = out.back();
        step.broken = broken;
        step.crashes = random() % 2 == 0;
        step.mishap = random() % 2 == 0 ? kMishaps.at(random() % kMishaps.size()) : Mishap::None;
        // Time passes only on the way to rest.
        const bool needsTime =
            step.mishap == Mishap::PodsStartSlowly || step.mishap == Mishap::MigrationIsLong;
        step.rounds =
            needsTime || random() % 3 == 0 ? kUntilRest : 1 + static_cast<int>(random() % 13);
    }
    return out;
}

WalkResult walk(const std::vector<Step>& steps, const Distortion& distortion) {
    return Walker(distortion).run(steps);
}

std::vector<Step> shortestWalk(std::vector<Step> steps, const std::string& rule,
                               const Distortion& distortion) {
    const auto keepIfItFails = [&](std::vector<Step> shorter) {
        const auto result = walk(shorter, distortion);
        const bool fails = result.violation && result.violation->rule == rule;
        if (fails) {
            shorter.resize(result.stepsTaken);
            steps = std::move(shorter);
        }
        return fails;
    };
    keepIfItFails(steps);
    for (auto size = std::ssize(steps) / 2; size > 0; size /= 2) {
        for (auto end = std::ssize(steps); end > 0; end = std::min(end - size, std::ssize(steps))) {
            auto shorter = steps;
            shorter.erase(shorter.begin() + std::max<ptrdiff_t>(end - size, 0),
                          shorter.begin() + end);
            keepIfItFails(std::move(shorter));
        }
    }
    for (size_t i = 0; i < steps.size(); ++i) {
        auto calmer = steps;
        auto& step = calmer[i];
        if (step.mishap != Mishap::None || !step.broken.empty()) {
            step.mishap = Mishap::None;
            step.broken.clear();
            keepIfItFails(std::move(calmer));
        }
    }
    return steps;
}

}  // namespace model_test
