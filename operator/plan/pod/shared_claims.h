// Lets a pod mount one PVC at several folders. The kubelet never starts a pod that lists a PVC as
// two volumes, so such volumes become one volume with several mounts.
#pragma once

#include "base/json_fwd.h"

namespace plan {

// Merges the volumes that refer to the same PVC. Call it after the user's `podTemplatePatch`, which
// may add such a volume or mount one by its original name.
void joinVolumesOfOneClaim(base::Json& podTemplate);

}  // namespace plan
