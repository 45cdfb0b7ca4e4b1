#include "api/pattern.h"

#include <regex.h>

namespace api {
namespace {

// The C library's, because std::regex adds much code to the operator.
bool matches(const std::string& value, const char* pattern) {
    regex_t compiled;
    if (value.find('\0') != std::string::npos ||
        regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB) != 0) {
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

void readSecretName(Fields& from, const char* name, std::string& out, std::string_view about) {
    from.text(name, out, {1, 253}, about);
    requirePattern(from, name, out, "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$",
                   "must be the name of a Secret in this namespace");
}

}  // namespace api
