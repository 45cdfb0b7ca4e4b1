#include "api/pattern.h"

#include <regex.h>

#include <algorithm>

namespace api {
namespace {

// Uses the C library's regular expressions, because std::regex adds much code to the operator.
bool matches(const std::string& value, const char* pattern) {
    regex_t compiled;
    if (value.contains('\0') || regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB) != 0) {
        return false;
    }
    const bool found = regexec(&compiled, value.c_str(), 0, nullptr, 0) == 0;
    regfree(&compiled);
    return found;
}

}  // namespace

void requirePattern(Fields& from, const char* name, const std::string& value, const char* pattern,
                    const char* remedy) {
    const std::string rule = std::string("self.matches('") + pattern + "')";
    from.rule(value.empty() || from.problem().trusting || matches(value, pattern),
              std::string("`") + name + "` " + remedy, {rule.c_str(), name});
}

void requirePatternOfItems(Fields& from, const char* name, const std::vector<std::string>& values,
                           const char* pattern, const char* remedy) {
    const std::string rule = std::string("self.matches('") + pattern + "')";
    const std::string items = std::string(name) + "[]";
    const auto fits = [&](const std::string& value) { return matches(value, pattern); };
    from.rule(from.problem().trusting || std::ranges::all_of(values, fits),
              std::string("`") + name + "` " + remedy, {rule.c_str(), items.c_str()});
}

void readSecretName(Fields& from, const char* name, std::string& out, std::string_view about) {
    from.naming(Names::DataSecret).text(name, out, {1, 253}, about);
    requirePattern(from, name, out, "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$",
                   "must be the name of a Secret in this namespace");
}

}  // namespace api
