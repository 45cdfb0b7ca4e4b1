// Fills a store as an informer's list does, and returns the changes that the store reports.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "runtime/store.h"

namespace test {

inline std::vector<runtime::Store::Change> relist(runtime::Store& store,
                                                  const std::vector<kube::ObjectPtr>& objects,
                                                  const std::string& version) {
    auto table = std::make_shared<runtime::ObjectTable>(store.index());
    for (const auto& object : objects) {
        table->put(*object);
    }
    std::vector<runtime::Store::Change> changes;
    store.replace(table, version, [&](const auto& change) { changes.push_back(change); });
    return changes;
}

}  // namespace test
