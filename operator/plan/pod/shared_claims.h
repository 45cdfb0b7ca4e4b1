// Lets a pod mount one PVC at several folders. The kubelet never starts a pod that has a PVC as two
// volumes, so those become one volume with several mounts.
//
// Thread safety: a pure function.
#pragma once

#include "base/json_fwd.h"

namespace plan {

// After the user's patch, which may add such a volume or mount either name.
void joinVolumesOfOneClaim(base::Json& podTemplate);

}  // namespace plan
