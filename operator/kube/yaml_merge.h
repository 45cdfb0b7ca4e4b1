// YAML's merge key (`<<: *anchor`), which kubectl resolves in a kubeconfig and yaml-cpp does not.
//
//   YAML::Node user = withMergedKeys(entry["user"]);
//
// Thread safety: that of the node.
#pragma once

namespace YAML {
class Node;
}

namespace kube {

// The map with the keys of those that it merges, one level deep; its own keys win. Any other node
// is returned as it is.
YAML::Node withMergedKeys(const YAML::Node& node);

}  // namespace kube
