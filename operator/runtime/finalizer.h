// Adds and removes finalizers, which keep a deleted object until its controller has cleaned up.
//
//   auto seen = runtime::finalizersOf(object->json());
//   if (!object->meta().deleting && !seen.has(kMine)) {
//       auto held = runtime::addFinalizer(client, kRuns, seen, kMine, stop);
//       ...  // start work only after this call has succeeded
//   }
//
// Each call blocks on one request, which replaces the whole list of finalizers. It fails with
// Conflict if the resourceVersion has changed, even by a status write. A JSON patch that tests only
// the list would conflict less often, but could modify a recreated object with the same list. The
// API server accepts no new finalizer on an object that is being deleted.
#pragma once

#include <stop_token>
#include <string>
#include <vector>

#include "base/json_fwd.h"
#include "kube/client.h"

namespace runtime {

struct Finalizers {
    kube::ObjectKey key;  // the object that has the finalizers
    std::string resourceVersion;
    std::vector<std::string> names;

    bool has(const std::string& name) const;
};

Finalizers finalizersOf(const base::Json& object);

kube::ApiResult<kube::ObjectPtr> addFinalizer(kube::Client& client, const kube::ResourceType& type,
                                              const Finalizers& seen, const std::string& name,
                                              const std::stop_token& stop);
kube::ApiResult<kube::ObjectPtr> removeFinalizer(kube::Client& client,
                                                 const kube::ResourceType& type,
                                                 const Finalizers& seen, const std::string& name,
                                                 const std::stop_token& stop);

}  // namespace runtime
