// Stores the objects of one kind, packed so that tens of thousands take a few megabytes.
//
// Objects that differ only in generated values, such as UIDs, share one compressed base text (their
// "shape"), and each is stored as a delta against it (kube/text_delta.h). The names in an object's
// index key, such as its namespace and app, are first replaced by placeholders, so that even the
// objects of different applications share a shape. Packing is lossless, and each read unpacks a
// copy. Concurrent reads are safe, but a write needs exclusive access.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "kube/object.h"

namespace runtime {

// Returns the index key of an object, or an empty string if it has none.
using IndexFunction = std::function<std::string(const kube::Meta&)>;

// Returns an index by "<namespace>/<value of the label>". Objects without the label are not
// indexed.
IndexFunction labelIndex(std::string label);

class ObjectTable {
  public:
    explicit ObjectTable(IndexFunction index = {});
    ~ObjectTable();
    ObjectTable(const ObjectTable&) = delete;
    ObjectTable& operator=(const ObjectTable&) = delete;

    void put(const kube::Object& object);
    void erase(const kube::ObjectKey& key);

    kube::ObjectPtr get(const kube::ObjectKey& key) const;
    // list() and byIndex() return the objects sorted by key.
    std::vector<kube::ObjectPtr> list() const;
    std::vector<kube::ObjectPtr> byIndex(const std::string& key) const;
    // Visits all objects in no particular order, unpacking one at a time.
    void forEach(const std::function<void(const kube::ObjectPtr&)>& visit) const;
    size_t size() const;
    // Returns the bytes that the packed objects take, without container overhead.
    size_t packedBytes() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
