// The first step of yaml_reader.h: the nodes of a text, in which an alias is a second reference to
// its anchor's node. The nodes form no cycle.
// Thread safety: pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "base/result.h"

namespace kube {

inline constexpr size_t kMostYamlValues = 100'000;
inline constexpr size_t kMostYamlDepth = 100;
inline constexpr const char* kTooManyYamlValues =
    "the file unfolds into more than 100000 values: split it, or use fewer aliases";
inline constexpr const char* kYamlTooDeep = "values are nested more than 100 levels deep";

struct YamlNode {
    enum class Kind { Null, Scalar, Sequence, Map };
    Kind kind = Kind::Null;
    int line = 1;
    std::string tag = {};  // of a scalar; "?": plain, "!": quoted or a block
    std::string text = {};
    std::vector<size_t> children = {};  // of a map: key, value, key, value
};

struct YamlTree {
    std::vector<YamlNode> nodes;
    std::vector<size_t> roots;
    bool isJson = false;
};

// Returns "line 3: " and the cause, on one line.
std::string atYamlLine(int line, const std::string& cause);

base::Result<YamlTree> parseYamlTree(const std::string& written);

// Returns why a plain scalar is hardly meant as it stands, or an empty text.
std::string doubtAboutScalar(const std::string& text, bool isKey);

}  // namespace kube
