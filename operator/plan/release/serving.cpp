#include "plan/release/serving.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "api/selection.h"
#include "plan/release/stored.h"

namespace plan {
namespace {

using api::ScalableApp;

template <class Item>
void addMissingByName(const std::vector<Item>& from, std::vector<Item>& to) {
    for (const auto& item : from) {
        if (!std::ranges::contains(to, item.name, &Item::name)) {
            to.push_back(item);
        }
    }
}

// Whether the release that serves now (`recorded`) uses the database in `spec.database`. That is
// also true while `spec.database` imports the release's external database, because clients keep
// using the external one until the import switches over.
bool bindsDatabaseOf(const ScalableApp& recorded, const ScalableApp& spec) {
    return spec.database &&
           (recorded.database || (recorded.externalDatabase && spec.database->import));
}

void useServingPrograms(const ScalableApp& recorded, ScalableApp& out) {
    using api::Effect;
    static const api::Selection kHeld(
        [](const api::Field& field) { return field.traits.effect >= Effect::Held; });
    static const api::Selection kImmediate(
        [](const api::Field& field) { return field.traits.effect == Effect::Immediate; });
    static const api::Selection kCounts(
        [](const api::Field& field) { return field.traits.effect == Effect::Count; });
    const auto workers = out.workers;
    kHeld.copy(recorded, out);
    for (auto& worker : out.workers) {
        const auto now = std::ranges::find(workers, worker.name, &api::Worker::name);
        if (now == workers.end()) {
            continue;
        }
        kImmediate.copy(*now, worker);
        // Take the spec's replica settings only if the worker still scales in the same way.
        if (now->queue == worker.queue && now->redisLists == worker.redisLists &&
            now->singleton == worker.singleton) {
            kCounts.copy(*now, worker);
        }
    }
}

void keepServingDatabase(const ScalableApp& recorded, ScalableApp& out) {
    if (out.database && recorded.database) {
        addMissingByName(recorded.database->objects.databases, out.database->objects.databases);
        addMissingByName(recorded.database->objects.roles, out.database->objects.roles);
    } else if (recorded.database) {
        out.database = recorded.database;
    }
}

void keepServingCache(const ScalableApp& recorded, ScalableApp& out) {
    if (!out.cache) {
        out.cache = recorded.cache;
    } else if (recorded.cache) {
        if (recorded.cache->purpose != out.cache->purpose) {
            out.cache->purpose = api::CachePurpose::CacheAndSession;
        }
        out.cache->holdsJobs = out.cache->holdsJobs || recorded.cache->holdsJobs;
        out.cache->mayHoldJobs = out.cache->mayHoldJobs || recorded.cache->mayHoldJobs;
    }
}

void keepServingQueues(const ScalableApp& recorded, ScalableApp& out) {
    if (!out.queue) {
        out.queue = recorded.queue;
    } else if (recorded.queue) {
        addMissingByName(recorded.queue->queues, out.queue->queues);
    }
}

}  // namespace

ScalableApp withServingRelease(ScalableApp spec, const ScalableApp& recorded) {
    useServingPrograms(recorded, spec);
    return withDataTiersOf(std::move(spec), recorded);
}

ScalableApp withDataTiersOf(ScalableApp spec, const ScalableApp& recorded) {
    keepServingDatabase(recorded, spec);
    keepServingCache(recorded, spec);
    keepServingQueues(recorded, spec);
    if (recorded.bucket && !(spec.bucket && spec.bucket->isOwn())) {
        spec.bucket = recorded.bucket;
    }
    return spec;
}

ScalableApp withBoundTiersOnly(ScalableApp planned, const ScalableApp& recorded) {
    if (planned.database && bindsDatabaseOf(recorded, planned)) {
        planned.database->objects =
            recorded.database ? recorded.database->objects : api::DatabaseObjects();
        planned.externalDatabase.reset();
    } else {
        planned.database.reset();
        planned.externalDatabase = recorded.externalDatabase;
    }
    if (planned.cache && recorded.cache) {
        planned.cache->purpose = recorded.cache->purpose;
    } else {
        planned.cache.reset();
    }
    if (!recorded.queue) {
        planned.queue.reset();
    }
    if (!recorded.bucket || !recorded.bucket->isOwn()) {
        planned.bucket = recorded.bucket;
    }
    return planned;
}

ScalableApp withPresentDatabase(const ScalableApp& recorded, const ScalableApp& spec) {
    const auto* present = spec.rawSpec ? base::at(*spec.rawSpec, "/database") : nullptr;
    if (present == nullptr || !recorded.rawSpec || !bindsDatabaseOf(recorded, spec)) {
        return recorded;
    }
    auto raw = *recorded.rawSpec;
    raw["database"] = *present;
    for (const std::string list : {"databases", "roles"}) {
        if (const auto* own = base::at(*recorded.rawSpec, "/database/" + list)) {
            raw["database"][list] = *own;
        } else {
            raw["database"].erase(list);
        }
    }
    auto images = recorded;
    images.database = spec.database;
    return withOtherSpec(images, raw).value_or(recorded);
}

}  // namespace plan
