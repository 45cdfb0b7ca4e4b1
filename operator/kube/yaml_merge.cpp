#include "kube/yaml_merge.h"

#include <yaml-cpp/yaml.h>

#include <string>
#include <utility>

namespace kube {
namespace {

constexpr const char* kMergeKey = "<<";

// `budget` ends the walk when an anchor merges itself.
void addMergedKeys(const YAML::Node& from, YAML::Node& to, int& budget) {
    if (--budget < 0) {
        return;
    }
    if (from.IsSequence()) {
        for (const auto& each : from) {
            addMergedKeys(each, to, budget);
        }
    }
    if (!from.IsMap()) {
        return;
    }
    for (const auto& entry : from) {
        const auto key = entry.first.as<std::string>("");
        if (key != kMergeKey && !std::as_const(to)[key]) {
            to[key] = entry.second;
        }
    }
    if (from[kMergeKey]) {
        addMergedKeys(from[kMergeKey], to, budget);
    }
}

}  // namespace

YAML::Node withMergedKeys(const YAML::Node& node) {
    if (!node || !node.IsMap() || !node[kMergeKey]) {
        return node;
    }
    YAML::Node out(YAML::NodeType::Map);
    int budget = 100;
    addMergedKeys(node, out, budget);
    return out;
}

}  // namespace kube
