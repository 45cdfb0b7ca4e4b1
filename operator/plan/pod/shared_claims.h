// Lets a pod mount one PVC at several folders. The kubelet never starts a pod that lists a PVC as
// two volumes, so such volumes become one volume with several mounts.
#pragma once

#include "base/json_fwd.h"

namespace plan {

// Call it after the user's patch, which may add such a volume or mount either name.
void joinVolumesOfOneClaim(base::Json& podTemplate);

}  // namespace plan
