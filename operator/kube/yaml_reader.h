// The only reader of YAML. It converts YAML or JSON to JSON values as kubectl does.
//
//   auto documents = kube::parseYaml(text);         // several, separated by ---
//   documents->front().lineOf("spec.web.port");     // 7
//
// Plain scalars become null, booleans and numbers by kubectl's rules (yes, on and 0x1F included);
// quoted ones stay strings. Aliases and merge keys are resolved. The work for a whole text is
// bounded, by the limits in docs/limits.md.
// Thread safety: pure functions.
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
    int line = 1;                      // where it begins, counted from 1
    std::map<std::string, int> lines;  // by path: "spec.web.env[0].name"
    // What is valid and hardly meant, by line: characters that look like spaces or quotes.
    std::map<int, std::string> doubts = {};

    // Returns the line of the field, or of the closest field above it that exists.
    int lineOf(std::string path) const;
};

// As kubectl does in a kubeconfig, `Lenient` takes the last of a repeated key, and reads a value with
// an unknown tag as text. `Strict` refuses both.
enum class YamlRules { Strict, Lenient };

// Empty documents are left out. An error is one line that begins with "line 3: ".
base::Result<std::vector<YamlDocument>> parseYaml(const std::string& written,
                                                  YamlRules rules = YamlRules::Strict);

// Returns the JSON value of a plain (unquoted) scalar.
base::Json plainScalar(const std::string& text);

}  // namespace kube
