// A tenant is any pod on a node. A fault that cuts the node's power or network hits all its
// tenants.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace chaos::topology {

// The annotation on the mirror pod of a static pod.
inline constexpr const char* kMirrorAnnotation = "kubernetes.io/config.mirror";

struct Tenant {
    std::string namespace_;
    std::string name;
    std::string app;     // the ScalableApp that the pod belongs to, if any
    std::string runUid;  // the UID of the ChaosRun that owns the pod, as for a probe pod
    bool ended = false;
    bool ofNode = false;        // a DaemonSet's pod or a static pod, which serves only its node
    bool controlPlane = false;  // a static pod of the cluster's control plane

    std::string str() const { return namespace_ + "/" + name; }
};

Tenant parseTenant(const base::Json& pod);

}  // namespace chaos::topology
