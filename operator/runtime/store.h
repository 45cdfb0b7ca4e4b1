// The cache of one kind of object: what the watch has seen so far, for readers.
//
//   runtime::Store pods;
//   pods.setIndex(runtime::labelIndex("scalableapp.dev/app"));
//   for (const auto& pod : pods.byIndex("shop-ns/shop")) { ... }
//
// A relist swaps the whole content at once: readers never see it half done, and the old content
// stays readable meanwhile. Each read unpacks immutable copies (object_table.h).
//
// Thread safety: readers from any thread; one writer (the informer).
#pragma once

#include <functional>
#include <memory>
#include <shared_mutex>
#include <string>
#include <vector>

#include "kube/object.h"
#include "runtime/object_table.h"

namespace runtime {

class Store {
  public:
    struct Change {
        kube::ObjectPtr before;  // null: added
        kube::ObjectPtr after;   // null: removed
        // False for a delivery that told nothing new: before and after are the same object.
        bool changed() const { return before != after; }
    };

    // Before the first object arrives.
    void setIndex(IndexFunction function);
    // The index that a table for replace() needs. It follows setIndex, and lives as long as the store.
    IndexFunction index() const;

    kube::ObjectPtr get(const kube::ObjectKey& key) const;
    std::vector<kube::ObjectPtr> list() const;
    std::vector<kube::ObjectPtr> byIndex(const std::string& key) const;
    size_t size() const;
    // True once the first list is complete.
    bool synced() const;
    // The newest resourceVersion the watch has reached, bookmarks included.
    std::string resourceVersion() const;

    // --- the writer's side
    // The same or an older version of what has that name (a repeated or late delivery, be it of a
    // predecessor) changes nothing.
    Change upsert(kube::ObjectPtr object);
    // Nothing happens when a newer object of that name is here already.
    Change erase(const kube::ObjectKey& key, const std::string& resourceVersion);
    // Replaces everything; then tells what differed, deletions as {before, null}. An object that was
    // deleted and made anew meanwhile is two changes, as it would be on the watch.
    void replace(std::shared_ptr<ObjectTable> objects, const std::string& resourceVersion,
                 const std::function<void(const Change&)>& tell);
    void advance(const std::string& resourceVersion);  // a bookmark

  private:
    void raise(const std::string& resourceVersion);

    mutable std::shared_mutex mutex_;  // the one writer reads without it
    IndexFunction index_;
    std::shared_ptr<ObjectTable> objects_ = std::make_shared<ObjectTable>(index());
    std::string resourceVersion_;
    bool synced_ = false;
};

}  // namespace runtime
