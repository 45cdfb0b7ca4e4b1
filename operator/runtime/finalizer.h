// Adds and removes finalizers, which keep a deleted object until its controller has cleaned up.
//
//   auto seen = runtime::finalizersOf(object->json());
//   if (!object->meta().deleting && !seen.has(kMine)) {
//       auto held = runtime::addFinalizer(client, kRuns, seen, kMine, stop);
//       ...  // start work only after this call has succeeded
//   }
//
// The whole list is replaced, with the observed resourceVersion as a precondition. The call fails
// with Conflict if the object was changed or recreated meanwhile. A JSON patch with `test` on the
// list would avoid conflicts with status writes, but could modify a recreated object that has the
// same list. The server accepts no new finalizer on an object that is being deleted. Calls block on
// one request.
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
