// The cache of one kind of object, which an informer fills from its watch.
//
// A relist swaps the whole content atomically, and the old content stays readable until then. Each
// read unpacks immutable copies (object_table.h). Any thread may read, but only the informer may
// write.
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
        kube::ObjectPtr before;  // null if the object was added
        kube::ObjectPtr after;   // null if the object was removed
        // Returns false for an event that changed nothing, in which `before` and `after` are the
        // same object.
        bool changed() const { return before != after; }
    };

    // Sets the index function. Call it before the first object arrives.
    void setIndex(IndexFunction function);
    // Returns the index function for a table passed to replace(). It forwards to the function from
    // setIndex(), and is valid as long as the store.
    IndexFunction index() const;

    kube::ObjectPtr get(const kube::ObjectKey& key) const;
    std::vector<kube::ObjectPtr> list() const;
    std::vector<kube::ObjectPtr> byIndex(const std::string& key) const;
    size_t size() const;
    // True once the first list is complete.
    bool synced() const;
    // The newest resourceVersion the watch has reached, bookmarks included.
    std::string resourceVersion() const;

    // The remaining functions are for the writer. upsert() stores an object, but ignores a repeated
    // or late event whose version is not newer than the stored object of that name.
    Change upsert(kube::ObjectPtr object);
    // Removes the object, unless the stored object of that name is newer than `resourceVersion`.
    Change erase(const kube::ObjectKey& key, const std::string& resourceVersion);
    // Replaces all objects, then calls `tell` for each difference. An object that was deleted and
    // recreated meanwhile is reported as two changes, as a watch would report it.
    void replace(std::shared_ptr<ObjectTable> objects, const std::string& resourceVersion,
                 const std::function<void(const Change&)>& tell);
    void advance(const std::string& resourceVersion);  // records a bookmark's version

  private:
    void raise(const std::string& resourceVersion);

    mutable std::shared_mutex mutex_;  // the single writer reads without locking
    IndexFunction index_;
    std::shared_ptr<ObjectTable> objects_ = std::make_shared<ObjectTable>(index());
    std::string resourceVersion_;
    bool synced_ = false;
};

}  // namespace runtime
