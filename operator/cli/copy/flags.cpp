#include "cli/copy/flags.h"

#include <algorithm>
#include <map>
#include <regex>
#include <sstream>

#include "base/decimal.h"

namespace cli::copying {

bool Flags::asksFor(const std::string& part) const {
    return std::ranges::find(with, part) != with.end();
}

const std::vector<std::string>& optionalParts() {
    static const std::vector<std::string> kParts{"jobs",      "workers",   "backups",
                                                 "bucket",    "secrets",   "volumes",
                                                 "overrides", "resources", "zones"};
    return kParts;
}

base::Result<std::vector<std::string>> maskCommand(const std::string& text) {
    std::vector<std::string> words;
    std::istringstream in(text);
    for (std::string word; in >> word;) {
        words.push_back(word);
    }
    if (words.empty()) {
        return base::fail("--mask is empty: name a command of the image, such as bin/mask");
    }
    if (text.find_first_of("\"'\\$`|&;<>()*?[]~#\n") == std::string::npos &&
        !words.front().contains('=')) {
        return words;
    }
    // Escapes `$(` and `$$` with another `$`, because Kubernetes would expand them in a command.
    std::string script;
    for (size_t i = 0; i < text.size(); ++i) {
        const bool special = text.compare(i, 2, "$$") == 0 || text.compare(i, 2, "$(") == 0;
        script.append(special ? 2 : 1, text[i]);
    }
    // With -e, a step that fails is not hidden by the next one.
    return std::vector<std::string>{"/bin/sh", "-ec", script};
}

base::Result<std::chrono::seconds> lifetimeOf(const std::string& text) {
    static const std::regex kLifetime("([1-9][0-9]{0,3})([smhd])");
    static const std::map<std::string, int64_t> kUnits{
        {"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}};
    std::smatch parts;
    if (!std::regex_match(text, parts, kLifetime)) {
        return base::fail(
            "--expires \"" + text +
            "\" is not a duration: write 1 to 9999 and a unit, such as 3d, 12h or 90m");
    }
    return std::chrono::seconds(base::wholeNumber(parts.str(1)).value_or(0) *
                                kUnits.at(parts.str(2)));
}

}  // namespace cli::copying
