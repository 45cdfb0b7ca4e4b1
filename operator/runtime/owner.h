// Builds validated owner references. The API server accepts an owner in another namespace, but the
// garbage collector looks for it in the child's namespace, finds nothing, and deletes the child.
#pragma once

#include <string>

#include "base/json_fwd.h"
#include "base/result.h"
#include "kube/resource.h"

namespace runtime {

struct Owner {
    kube::ResourceType type;
    kube::ObjectKey key;
    std::string uid;
};

// Returns `child` with a controller reference to `owner`. Fails if the owner is in another
// namespace, is namespaced while the child is not, or has no UID, or if the child has another
// controller. blockOwnerDeletion is not set, because it is rarely needed and requires a permission
// on the owner's finalizers.
base::Result<base::Json> withController(const Owner& owner, const kube::ResourceType& childType,
                                        base::Json child);

}  // namespace runtime
