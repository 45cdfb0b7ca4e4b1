#include "plan/database/regions/settings.h"

#include <algorithm>
#include <cstdlib>

#include "plan/cache/lists.h"
#include "plan/common/job_runs.h"
#include "plan/common/names.h"
#include "plan/database/bundle.h"
#include "plan/database/busy.h"
#include "plan/diff.h"
#include "plan/queue/backlog.h"
#include "plan/release/migrated.h"

namespace plan {
namespace {

using api::ScalableApp;
using base::Json;

// A queue under load may never be empty.
constexpr std::chrono::seconds kLongestDrain{60};
constexpr std::chrono::seconds kDrainPollEvery{1};
constexpr size_t kPurgeDigits = 16;

std::vector<std::string> queuesWithWorkers(const ScalableApp& app) {
    std::vector<std::string> out;
    for (const auto& worker : app.workers) {
        if (!worker.queue.empty()) {
            out.push_back(nameInBroker(app, worker.queue));
        }
    }
    return out;
}

std::string drainPollOf(const api::Worker& worker) {
    return "geo/lists/" + worker.name;
}

std::string emptyListsDigest(const PodAnswer& answer) {
    return listsIn(answer).length == 0 ? "empty" : "";
}

std::vector<PodRequest> queueDrainPolls(const ScalableApp& app, const Observed& observed) {
    const auto queues = queuesWithWorkers(app);
    if (queues.empty()) {
        return {};
    }
    return backlogPolls(observed, kDrainPollEvery, [queues](const PodAnswer& answer) {
        std::string out;
        for (const auto& queue : queues) {
            out += backlogIn(answer, queue) == 0 ? "empty," : ",";
        }
        return out;
    });
}

// Only what a new database needs, because it is part of the pod template.
contract::Regions firstRegionSettings(const ScalableApp& app) {
    const auto geo = app.geo.value_or(api::Geo{});
    contract::Regions out{.name = geo.region,
                          .primary = geo.primary.region,
                          .term = geo.primary.term,
                          .forceTerm = geo.primary.forceTerm.value_or(0),
                          .discardTerm = geo.primary.discardTerm.value_or(0)};
    if (const auto* peer = api::peerOf(app.geo)) {
        const size_t colon = peer->database.rfind(':');
        out.peer = peer->name;
        out.host = peer->database.substr(0, colon);
        out.port = std::strtoll(peer->database.substr(colon + 1).c_str(), nullptr, 10);
    }
    return out;
}

// The other region reaches these users from outside the cluster. Members ask their own server for
// its position without TLS.
Json withEncryptedReplication(const Json& rules) {
    Json out = Json::array();
    for (const auto& rule : rules) {
        const auto text = rule.get<std::string>();
        if (text.starts_with("host replication ") || text.starts_with("host postgres rewind ")) {
            out.push_back("hostssl" + text.substr(text.find(' ')));
        } else if (text.starts_with("host all replicator ")) {
            out.push_back("host replication replicator 127.0.0.1/32 scram-sha-256");
            out.push_back("host all rewind all reject");
            out.push_back(text);
        } else {
            out.push_back(text);
        }
    }
    return out;
}

void addRegionSettings(const SettingsInput& given, DynamicSettings& out) {
    const auto& app = given.db.app;
    if (api::peerOf(app.geo) != nullptr && given.hasTls) {
        auto& rules = out.patroni["postgresql"]["pg_hba"];
        rules = withEncryptedReplication(rules);
    }
    if (api::hasRegions(app.geo) && given.db.number == 0) {
        out.member.regions = given.observed == nullptr ? firstRegionSettings(app)
                                                       : regionSettings(app, *given.observed);
    }
}

std::vector<SecretMount> regionMounts(const Cluster& db) {
    return api::hasRegions(db.app.geo) ? std::vector{regionsMount(db.app)}
                                       : std::vector<SecretMount>();
}

}  // namespace

DatabaseFeature regionsFeature() {
    return {.settings = addRegionSettings, .mounts = regionMounts};
}

contract::Regions regionSettings(const ScalableApp& app, const Observed& observed) {
    auto out = firstRegionSettings(app);
    if (drainDeadline(app) && undrained(app, observed).empty()) {
        out.drained = true;
    }
    if (app.cdn && !app.cdn->purgeToken.empty()) {
        out.purge = intentHash({{"purge", app.cdn->purgeToken}}).substr(0, kPurgeDigits);
    }
    if (app.migration) {
        out.release = migrationName(app);
        out.migrated = isMigratedHere(app, observed);
    }
    return out;
}

std::optional<base::WallTime> drainDeadline(const ScalableApp& app) {
    const auto& since = app.remembered.region.drainingSince;
    return since ? std::optional(*since + kLongestDrain) : std::nullopt;
}

std::string undrained(const ScalableApp& app, const Observed& observed) {
    // Without a deadline: a migration that is cut off can leave half a schema.
    if (const auto busy = busyWith(clusterOf(app), observed, Work::Handover)) {
        return busy->what;
    }
    if (const auto deadline = drainDeadline(app); deadline && observed.now >= *deadline) {
        return "";
    }
    for (const auto* run : jobsOf(observed, kJobsTier)) {
        if (isUnderWay(*run, observed)) {
            return "the Job " + base::textAt(*run, "/metadata/name");
        }
    }
    for (const auto& queue : queuesWithWorkers(app)) {
        if (backlogOf(observed, queue) != 0) {
            return "the queue " + queue;
        }
    }
    for (const auto& worker : app.workers) {
        if (!worker.redisLists.empty() && listsOf(observed, drainPollOf(worker)).length != 0) {
            return "the Redis lists of the worker " + worker.name;
        }
    }
    return "";
}

std::vector<PodRequest> drainPolls(const ScalableApp& app, const Observed& observed) {
    if (!drainDeadline(app)) {
        return {};
    }
    auto out = queueDrainPolls(app, observed);
    // The workers' own polls exist only for those that scale by their lists.
    for (const auto& worker : app.workers) {
        if (!worker.redisLists.empty()) {
            const auto polls = listPolls(app, observed,
                                         {.id = drainPollOf(worker),
                                          .path = "",
                                          .every = kDrainPollEvery,
                                          .digest = emptyListsDigest},
                                         worker.redisLists);
            out.insert(out.end(), polls.begin(), polls.end());
        }
    }
    return out;
}

}  // namespace plan
