// Maps an informer's changes to the keys that a controller must reconcile.
//
//   relate(shops, controller, runtime::itself());
//   relate(deployments, controller, runtime::controllingOwner("Shop"));
//   relate(pods, controller, shopOfPod, {.firstList = false, .burst = 100ms});
//
// Both the old and the new state of an object are mapped, so a child that changes owners enqueues
// both. Keys from the first list get kStartupPriority. Call relate() before the informer starts.
// The controller must outlive the informer.
#pragma once

#include <chrono>
#include <functional>
#include <string>
#include <vector>

#include "kube/object.h"
#include "runtime/controller.h"
#include "runtime/informer.h"

namespace runtime {

// Returns the keys to reconcile when an object changes.
using Mapper = std::function<std::vector<kube::ObjectKey>(const kube::Meta& object)>;

Mapper itself();
// Maps an object to its controlling owner of this kind, in the same namespace. The owner's UID is
// ignored, because a recreated owner must learn when its predecessor's children are gone and their
// names are free.
Mapper controllingOwner(std::string kind);

struct RelationOptions {
    // If false, the informer's initial list causes no reconciles. Use that if another informer's
    // initial list enqueues the same keys anyway.
    bool firstList = true;
    // The delay before a key is reconciled, so that a burst of changes causes only one reconcile.
    std::chrono::milliseconds burst{0};
    // Returns whether an update needs a reconcile. If unset, every update does.
    std::function<bool(const kube::Object& before, const kube::Object& after)> matters{};
};

void relate(Informer& informer, Controller& controller, Mapper mapper,
            const RelationOptions& options = {});

// Like relate(), but returns the handler, for callers that deliver changes without an Informer.
Informer::Handler relation(
    Mapper mapper, const RelationOptions& options,
    std::function<void(const kube::ObjectKey& key, std::chrono::milliseconds pause, int priority)>
        enqueue);

}  // namespace runtime
