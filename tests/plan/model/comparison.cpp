// Compares the objects of an application that was edited with those of a fresh one.
#include <algorithm>
#include <array>
#include <regex>

#include "api/common_metadata.h"
#include "api/object.h"
#include "base/quantity.h"
#include "plan/model/promises.h"

namespace model_test {
namespace {

using base::Json;

struct AllowedDifference {
    const char* pattern;  // of "Kind/name/pointer"
    const char* reason;
};

constexpr std::array kAllowedDifferences{
    AllowedDifference{".*/metadata/(uid|generation|creationTimestamp|ownerReferences.*)|"
                      ".*~1(revision|intent-hash)",
                      "Kubernetes' own records, and a hash of the rest"},
    AllowedDifference{".*~1releases", "the history of releases"},
    AllowedDifference{"Deployment/shop-edge.*~1epoch", "each rollout purges the edges"},
    AllowedDifference{"Job/shop-migration-.*", "a Job cannot change, and records its migration"},
    AllowedDifference{"StatefulSet/.*/spec/volumeClaimTemplates/.*",
                      "they cannot change, so the PVCs grow instead"},
    AllowedDifference{"Service/shop-pg-rw-(config|sync)",
                      "they stay with a removed database's PVCs, and say which has every write"},
    AllowedDifference{"StatefulSet/shop-pg/.*~1(patroni.yml/bootstrap/.*|template-hash)",
                      "only a new database reads them; the settings in force are compared instead"},
    AllowedDifference{"StatefulSet/shop-pg/.*(~1zones|/affinity.*)|Settings/.*_created/locale",
                      "a database keeps the zones and the locale that it was created with"},
};

bool isAllowedDifference(const std::string& difference) {
    static const std::regex kAny = [] {
        std::string all;
        for (const auto& allowed : kAllowedDifferences) {
            all += (all.empty() ? "" : "|") + std::string(allowed.pattern);
        }
        return std::regex(all);
    }();
    return std::regex_match(difference, kAny);
}

void parseTextAt(Json& object, const std::string& pointer) {
    if (auto parsed = base::parseJson(base::viewAt(object, pointer))) {
        object[Json::json_pointer(pointer)] = std::move(*parsed);
    }
}

std::map<std::string, Json> objectsOfOperator(const ModelCluster& cluster) {
    std::map<std::string, Json> out;
    for (const auto& [kind, objects] : cluster.objects()) {
        for (const auto& [name, stored] : objects) {
            if (api::controllerOf(stored.object).uid == cluster.app().uid) {
                parseTextAt(out[kind + ("/" + name)] = stored.object,
                            "/spec/template/metadata/annotations/scalableapp.dev~1patroni.yml");
            }
        }
    }
    for (auto& [key, object] : out) {
        const Json::json_pointer variables("/spec/template/spec/containers/0/env");
        if (object.contains(variables) &&
            base::viewAt(object[variables].back(), "/name") == kForeignVariable) {
            object[variables].erase(object[variables].size() - 1);
            if (object[variables].empty()) {
                object[variables.parent_pointer()].erase("env");
            }
        }
        // A template gets `commonMetadata` with its next change.
        if (base::at(object, "/spec/template/metadata") != nullptr) {
            api::removeCommonMetadata(object["spec"]["template"]["metadata"]);
            for (auto& volume : object["spec"]["template"]["spec"]["volumes"]) {
                if (volume.contains("ephemeral")) {
                    api::removeCommonMetadata(
                        volume["ephemeral"]["volumeClaimTemplate"]["metadata"]);
                }
            }
        }
        // The API server's default, which the model does not fill in.
        if (key.starts_with("CronJob/")) {
            object["spec"].emplace("suspend", false);
        }
    }
    if (cluster.app().database) {
        parseTextAt(out["Settings/shop-pg"] = cluster.databaseSettings(), "/scalableapp");
    }
    return out;
}

// The backlog or another autoscaler decides it, and the model has neither.
bool isCountOfScaledWorker(const api::ScalableApp& app, const std::string& difference) {
    return std::ranges::any_of(app.workers, [&](const api::Worker& worker) {
        const auto deployment = "Deployment/shop-worker-" + worker.name;
        return (worker.followsBacklog() || worker.scaling.external) &&
               difference == deployment + "/spec/replicas";
    });
}

// All visitors return at once, so the autoscaler removes no web pods during maintenance.
bool isCountKeptInMaintenance(const api::ScalableApp& app, const std::string& difference) {
    return app.maintenance.enabled && app.web.autoscaling &&
           difference.find("/shop-web") != std::string::npos &&
           (difference.ends_with("/spec/replicas") || difference.ends_with("/spec/minReplicas") ||
            difference.ends_with("~1total-minimum"));
}

// Without web pods, the guard goes on protecting the release that ran last.
bool isLastGuardedRelease(const api::ScalableApp& app, const std::string& difference) {
    return app.web.leastReplicas() == 0 &&
           difference == "Settings/shop-pg/scalableapp/guard/release";
}

// A cache keeps the PVCs that it got for a worker's jobs, unless the spec says `persistence: None`.
bool isVolumeKeptByCache(const ModelCluster& walked, const ModelCluster& fresh,
                         const std::string& difference) {
    const auto hasClaims = [](const ModelCluster& cluster) {
        const auto* set = cluster.find("StatefulSet", "shop-redis");
        return set != nullptr && base::at(set->object, "/spec/volumeClaimTemplates") != nullptr;
    };
    return difference.starts_with("StatefulSet/shop-redis/") && hasClaims(walked) &&
           !hasClaims(fresh);
}

// The claim templates may differ, so only the PVCs show whether the volumes have grown.
std::vector<std::string> claimsThatAreTooSmall(const ModelCluster& walked,
                                               const ModelCluster& fresh) {
    const auto sizeOf = [](const Stored& claim) {
        return base::Quantity::parse(base::viewAt(claim.object, "/spec/resources/requests/storage"))
            .value();
    };
    std::vector<std::string> out;
    for (const auto& [name, expected] : fresh.all("PersistentVolumeClaim")) {
        const auto* claim = walked.find("PersistentVolumeClaim", name);
        if (claim != nullptr && sizeOf(*claim) < sizeOf(expected)) {
            out.push_back("PersistentVolumeClaim/" + name + " has " + sizeOf(*claim).str() +
                          ", not " + sizeOf(expected).str());
        }
    }
    return out;
}

// Also one in an annotation.
std::optional<int64_t> numberAt(const Json& object, const std::string& pointer) {
    const auto quoted = base::parseJson(base::viewAt(object, pointer));
    return quoted ? base::intAt(*quoted, "") : base::intAt(object, pointer);
}

// A PVC never shrinks, and the limits of WAL follow its real size.
bool followsLargerVolume(const ModelCluster& walked, const ModelCluster& fresh,
                         const std::string& difference) {
    const auto sizeIn = [](const ModelCluster& cluster) {
        const auto* claim = cluster.find("PersistentVolumeClaim", "data-shop-pg-0");
        return base::Quantity::parse(
            claim == nullptr ? "0"
                             : base::viewAt(claim->object, "/spec/resources/requests/storage"));
    };
    return difference.starts_with("Settings/shop-pg/") &&
           (difference.ends_with("/max_wal_size") ||
            difference.ends_with("/max_slot_wal_keep_size")) &&
           sizeIn(fresh).value() < sizeIn(walked).value();
}

std::string excerptAt(const Json& object, const std::string& pointer) {
    constexpr size_t kLongest = 200;
    const auto* value = base::at(object, pointer);
    return value == nullptr ? "nothing" : base::dumpJson(*value).substr(0, kLongest);
}

}  // namespace

std::vector<std::string> differencesBetween(const ModelCluster& walked, const ModelCluster& fresh) {
    const auto present = objectsOfOperator(walked);
    const auto expected = objectsOfOperator(fresh);
    auto out = claimsThatAreTooSmall(walked, fresh);
    for (const auto& [key, object] : expected) {
        if (!present.contains(key) && !isAllowedDifference(key)) {
            out.push_back(key + " is missing");
        }
    }
    for (const auto& [key, object] : present) {
        const auto other = expected.find(key);
        if (other == expected.end()) {
            if (!isAllowedDifference(key)) {
                out.push_back(key + " is left over");
            }
            continue;
        }
        for (const auto& change : Json::diff(other->second, object)) {
            const auto pointer = base::textAt(change, "/path");
            const bool isHigher = numberAt(object, pointer) > numberAt(other->second, pointer);
            if (!pointer.starts_with("/status") && !isAllowedDifference(key + pointer) &&
                !isCountOfScaledWorker(walked.app(), key + pointer) &&
                !isLastGuardedRelease(walked.app(), key + pointer) &&
                !followsLargerVolume(walked, fresh, key + pointer) &&
                !isVolumeKeptByCache(walked, fresh, key + pointer) &&
                !(isHigher && isCountKeptInMaintenance(walked.app(), key + pointer))) {
                out.push_back(key + pointer + " is " + excerptAt(object, pointer) + ", not " +
                              excerptAt(other->second, pointer));
            }
        }
    }
    return out;
}

}  // namespace model_test
