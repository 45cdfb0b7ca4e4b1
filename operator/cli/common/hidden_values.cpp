#include "cli/common/hidden_values.h"

#include <functional>
#include <map>

#include "base/redact.h"
#include "base/text.h"

namespace cli {
namespace {

// Maps each command-line argument with a secret value to the text that errors show instead. The
// order is descending, so that "a=12" is replaced before its prefix "a=1".
std::map<std::string, std::string, std::greater<>>& hiddenArguments() {
    static std::map<std::string, std::string, std::greater<>> all;
    return all;
}

}  // namespace

void hideInErrors(const std::string& argument) {
    auto shown = base::withoutPasswords(argument);
    if (const auto equals = shown.find('=');
        equals != std::string::npos && equals > 0 && equals + 1 < shown.size()) {
        shown = shown.substr(0, equals) + "=***";
    }
    if (shown != argument) {
        hiddenArguments()[argument] = shown;
        hiddenArguments()[base::oneLine(argument)] = base::oneLine(shown);
    }
}

std::string withoutHiddenValues(std::string message) {
    for (const auto& [argument, shown] : hiddenArguments()) {
        for (auto at = message.find(argument); at != std::string::npos;
             at = message.find(argument, at + shown.size())) {
            message.replace(at, argument.size(), shown);
        }
    }
    return message;
}

}  // namespace cli
