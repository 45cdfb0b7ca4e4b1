// The storage of the in-memory API server: objects, versions and the history that watches read.
// Every write takes the next version from one counter for all kinds. The server's lock guards it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/resource.h"

namespace test {

using Stored = std::shared_ptr<const base::Json>;
using Objects = std::map<kube::ObjectKey, Stored>;

struct Change {
    uint64_t version;
    std::string collection;
    kube::ObjectKey key;
    Stored before;  // Null if the object was created.
    Stored after;   // Null if the object was deleted.
    bool silent;    // The change is not sent to watches.
};

class Storage {
  public:
    explicit Storage(uint64_t first) : version_(first) {}

    uint64_t version() const { return version_; }
    // Returns the oldest version that has not expired.
    uint64_t compacted() const { return compacted_; }

    Stored get(const std::string& collection, const kube::ObjectKey& key) const;
    const Objects& all(const std::string& collection) const;
    const std::map<std::string, Objects>& collections() const { return collections_; }
    // Precondition: compacted() <= version <= version().
    Objects at(const std::string& collection, uint64_t version) const;
    // Returns the changes after version `from`, up to and including `to`, in order.
    std::vector<const Change*> since(const std::string& collection, uint64_t from,
                                     uint64_t to) const;

    Stored put(const std::string& collection, const kube::ObjectKey& key, base::Json object);
    void erase(const std::string& collection, const kube::ObjectKey& key);
    // Discards the history, which expires all earlier versions.
    void compact();
    // While silent, writes are not sent to watches.
    void setSilent(bool silent) { silent_ = silent; }

  private:
    std::vector<Change>::const_iterator after(uint64_t version) const;

    std::map<std::string, Objects> collections_;  // by "group/version/plural"
    std::vector<Change> history_;
    uint64_t version_;
    uint64_t compacted_ = 0;
    bool silent_ = false;
};

}  // namespace test
