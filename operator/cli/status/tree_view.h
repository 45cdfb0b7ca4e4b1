// Arranges an application's objects as a tree of owners, and renders the tree as text or JSON.
#pragma once

#include <string>
#include <vector>

#include "base/json_fwd.h"

namespace cli {

struct TreeNode {
    std::string kind;
    std::string name;
    std::string state;  // a short summary such as "3 of 3 ready"; may be empty
    bool well = true;
    std::vector<TreeNode> children;
};

// Builds the tree from `children` in any order. An object with a missing owner goes under the root.
TreeNode treeOf(const base::Json& app, const std::vector<base::Json>& children);

std::string text(const TreeNode& root);
base::Json json(const TreeNode& root);

}  // namespace cli
