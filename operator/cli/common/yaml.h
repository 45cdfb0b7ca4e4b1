// Converts between YAML, as kubectl reads it, and JSON. The parser is in kube/yaml_reader.h.
#pragma once

#include <string>

#include "base/json.h"
#include "kube/yaml_reader.h"

namespace cli {

using kube::parseYaml;
using kube::YamlDocument;

// Returns block-style YAML with two-space indents and a final newline. It parses to the same value.
std::string toYaml(const base::Json& value);

}  // namespace cli
