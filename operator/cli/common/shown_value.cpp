#include "cli/common/shown_value.h"

#include "base/json.h"
#include "base/redact.h"

namespace cli {
namespace {

using base::suggestsSecret;

// Returns the position after the first `NAME=` or `--option ` that suggests a secret, or npos.
size_t startOfSecretValue(const std::string& word) {
    size_t begin = 0;
    for (auto end = word.find_first_of("= \t\n"); end != std::string::npos;
         end = word.find_first_of("= \t\n", begin)) {
        const auto name = word.substr(begin, end - begin);
        if (suggestsSecret(name) && (word[end] == '=' || name.starts_with('-'))) {
            return end + 1;
        }
        begin = end + 1;
    }
    return std::string::npos;
}

// Masks secret values in a list of arguments. An argument may be a whole shell command, in which
// the end of a value is unknown, so the rest of that argument is masked.
void hideSecretArguments(base::Json& words) {
    bool followsSecretOption = false;
    for (auto& item : words) {
        const auto word = base::textAt(item, "");
        const auto equals = word.find('=');
        const bool isSecret = suggestsSecret(word.substr(0, equals));
        if (followsSecretOption && !word.starts_with("--")) {
            item = kValueNotShown;
        } else if (const auto start = startOfSecretValue(word); start != std::string::npos) {
            item = word.substr(0, start) + kValueNotShown;
        }
        followsSecretOption = isSecret && equals == std::string::npos && word.starts_with('-');
    }
}

}  // namespace

std::optional<std::string> valueToShow(const std::string& name, const std::string& value) {
    return suggestsSecret(name) ? std::nullopt : std::optional(base::withoutPasswords(value));
}

base::Json withoutSecretValues(base::Json part) {
    if (part.is_string()) {
        return base::withoutPasswords(part.get<std::string>());
    }
    if (part.is_array()) {
        hideSecretArguments(part);
    } else if (base::stringAt(part, "/value") && suggestsSecret(base::textAt(part, "/name"))) {
        part["value"] = kValueNotShown;
    }
    if (part.is_structured()) {
        for (auto& item : part) {
            item = withoutSecretValues(std::move(item));
        }
    }
    return part;
}

}  // namespace cli
