// The objects of one kind, packed so that tens of thousands take a few megabytes.
//
//   runtime::ObjectTable pods(runtime::labelIndex("scalableapp.dev/app"));
//   pods.put(*pod);
//   for (const auto& one : pods.byIndex("shop-ns/shop")) { ... }
//
// The table keeps the first object of each shape compressed, and every further one as a delta
// against it (kube/text_delta.h). The names in an object's index key become placeholders before
// that, so the children of different applications have the same shapes. Nothing is left out: each
// read unpacks a copy with the very bytes that were put in.
//
// Thread safety: as for a plain container.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "kube/object.h"

namespace runtime {

// The index key of an object; empty where it has none.
using IndexFunction = std::function<std::string(const kube::Meta&)>;

// "<namespace>/<value of the label>", none without the label.
IndexFunction labelIndex(std::string label);

class ObjectTable {
  public:
    explicit ObjectTable(IndexFunction index = {});
    ~ObjectTable();
    ObjectTable(const ObjectTable&) = delete;
    ObjectTable& operator=(const ObjectTable&) = delete;

    // It replaces an object of the same key.
    void put(const kube::Object& object);
    void erase(const kube::ObjectKey& key);

    kube::ObjectPtr get(const kube::ObjectKey& key) const;
    // These two sort the objects by their keys.
    std::vector<kube::ObjectPtr> list() const;
    std::vector<kube::ObjectPtr> byIndex(const std::string& key) const;
    // It unpacks one object at a time, in no particular order.
    void forEach(const std::function<void(const kube::ObjectPtr&)>& visit) const;
    size_t size() const;
    // What deltas and compressed shapes take, without the structures around them.
    size_t packedBytes() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace runtime
