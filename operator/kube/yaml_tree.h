// Parses YAML into an acyclic graph of nodes, as the first step of yaml_reader.h. An alias is a
// second reference to its anchor's node.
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
    std::string tag = {};  // a scalar's YAML tag: "?" if plain, "!" if quoted or a block
    std::string text = {};
    std::vector<size_t> children = {};  // node indices; a map alternates keys and values
};

struct YamlTree {
    std::vector<YamlNode> nodes;
    std::vector<size_t> roots;
    bool isJson = false;
};

// Returns the cause as one line, with a prefix such as "line 3: ".
std::string atYamlLine(int line, const std::string& cause);

base::Result<YamlTree> parseYamlTree(const std::string& written);

// Returns a warning if an unquoted scalar has suspicious quotes or spaces, and otherwise "".
std::string scalarWarning(const std::string& text, bool isKey);

}  // namespace kube
