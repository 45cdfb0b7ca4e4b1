// The annotation in which `kubectl apply` keeps the last manifest. It removes only fields that it finds
// there.
//
//   const auto last = cli::lastAppliedOf(cli::withLastApplied(client, type, key, object));
//
// Thread safety: from any thread. Blocking: withLastApplied makes one request.
#pragma once

#include "base/json.h"
#include "kube/client.h"

namespace cli {

inline constexpr const char* kLastAppliedPointer =
    "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration";

// The client drops the annotation from the objects that it returns, so this reads it again.
base::Json withLastApplied(kube::Client& client, const kube::ResourceType& type,
                           const kube::ObjectKey& key, base::Json object);

// An empty object if there is none.
base::Json lastAppliedOf(const base::Json& object);

// The JSON patch that lets the next `kubectl apply` remove what `edited` has added to the spec of
// `object`. Empty if that was never applied this way.
base::Json patchOfLastApplied(const base::Json& object, const base::Json& edited);

}  // namespace cli
