// The project's only YAML reader. It converts YAML or JSON to JSON values as kubectl does.
//
//   auto documents = kube::parseYaml(text);         // several, separated by ---
//   documents->front().lineOf("spec.web.port");     // 7
//
// Plain scalars become null, booleans and numbers by kubectl's rules (yes, on and 0x1F included).
// Quoted scalars stay strings. Aliases and merge keys are resolved. docs/limits.md lists the limits
// that bound the work for one text.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "base/result.h"

namespace kube {

inline constexpr size_t kMostYamlBytes = size_t{4} << 20U;

struct YamlDocument {
    base::Json value;
    int line = 1;                      // the document's first line, counted from 1
    std::map<std::string, int> lines;  // line numbers by path, such as "spec.web.env[0].name"
    // Warnings by line number about unusual characters that look like spaces or quotes.
    std::map<int, std::string> doubts = {};

    // Returns the line of the field, or of the closest field above it that exists.
    int lineOf(std::string path) const;
};

// `Lenient` keeps the last value of a repeated key and reads a value with an unknown tag as text,
// as kubectl does in a kubeconfig. `Strict` rejects both.
enum class YamlRules { Strict, Lenient };

// Returns the non-empty documents. An error is one line with a prefix such as "line 3: ".
base::Result<std::vector<YamlDocument>> parseYaml(const std::string& written,
                                                  YamlRules rules = YamlRules::Strict);

// Returns the JSON value of a plain (unquoted) scalar.
base::Json plainScalar(const std::string& text);

}  // namespace kube
