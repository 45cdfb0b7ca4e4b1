// Keeps a CustomResourceDefinition small enough for `kubectl apply`, which stores all of it in an
// annotation of at most 256 KiB.
//
//   size_t bytes = definitions::appliedSizeOf(definitions::slimmed(definition));
//
// Thread safety: pure functions.
#pragma once

#include <cstddef>

#include "base/json.h"

namespace definitions {

// Accepts and defaults exactly what `definition` does. It has no keywords without effect, no
// descriptions below `status`, and shortened descriptions in `spec`. A structure that repeats, such
// as `overrides`, is described only at its first use.
base::Json slimmed(base::Json definition);

// The bytes of the definition in kubectl's encoding.
size_t appliedSizeOf(const base::Json& definition);

}  // namespace definitions
