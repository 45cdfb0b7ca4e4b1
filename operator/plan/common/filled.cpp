#include "plan/common/filled.h"

namespace plan {

void fillIn(std::string& text, const std::string& mark, const std::string& value) {
    for (size_t at = text.find(mark); at != std::string::npos;
         at = text.find(mark, at + value.size())) {
        text.replace(at, mark.size(), value);
    }
}

std::string filled(std::string_view file,
                   const std::vector<std::pair<std::string, std::string>>& values) {
    std::string out(file);
    for (const auto& [name, value] : values) {
        fillIn(out, "{{" + name + "}}", value);
    }
    return out;
}

std::string withoutComments(std::string_view file) {
    std::string out;
    while (!file.empty()) {
        auto line = file.substr(0, file.find('\n') + 1);
        line = line.empty() ? file : line;
        if (line.find_first_not_of(" \t") != line.find('#')) {
            out += line;
        }
        file.remove_prefix(line.size());
    }
    return out;
}

}  // namespace plan
