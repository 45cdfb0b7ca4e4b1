// YAML as kubectl reads it, to JSON and back.
//
//   auto documents = cli::parseYaml(text);          // see kube/yaml_reader.h
//   std::cout << cli::toYaml(documents->front().value);
//
// Thread safety: pure functions.
#pragma once

#include <string>

#include "base/json.h"
#include "kube/yaml_reader.h"

namespace cli {

using kube::parseYaml;
using kube::YamlDocument;

// Block style, two spaces; ends with a line break. Reads back as the same value.
std::string toYaml(const base::Json& value);

}  // namespace cli
