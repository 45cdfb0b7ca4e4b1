#include "cli/common/yaml.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <string_view>

namespace cli {
namespace {

// Whether a string can stand there without quotes and read back as itself.
bool plain(const std::string& text) {
    if (!kube::plainScalar(text).is_string() || text == "=" || text == "<<") {
        return false;
    }
    bool simple = std::all_of(text.begin(), text.end(), [](char c) {
        return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
               std::string_view(" _./:@=+-,()%$*").find(c) != std::string_view::npos;
    });
    bool safeStart = std::isalnum(static_cast<unsigned char>(text.front())) != 0 ||
                     text.front() == '/' || text.front() == '_';
    return simple && safeStart && text.back() != ' ' && text.back() != ':' &&
           text.find(": ") == std::string::npos;
}

// A text of several lines that a literal block gives back unchanged.
bool literal(const std::string& text) {
    bool printable = std::none_of(text.begin(), text.end(), [](char c) {
        return (static_cast<unsigned char>(c) < 0x20 && c != '\n') || c == 0x7f;
    });
    return printable && text.size() > 1 && text.find('\n') != std::string::npos &&
           text.front() != ' ' && text.front() != '\n' && !text.ends_with("\n\n") &&
           text.find(" \n") == std::string::npos;
}

std::string scalarText(const base::Json& value) {
    bool bare = value.is_string() && plain(value.get<std::string>());
    return bare ? value.get<std::string>() : base::dumpJson(value);
}

std::string keyText(const std::string& key) {
    return plain(key) ? key : base::dumpJson(base::Json(key));
}

std::string blockText(const std::string& text, const std::string& indent) {
    std::string out = text.ends_with('\n') ? "|\n" : "|-\n";
    size_t begin = 0;
    while (begin < text.size()) {
        size_t end = std::min(text.find('\n', begin), text.size());
        out += (end > begin ? indent : "") + text.substr(begin, end - begin) + "\n";
        begin = end + 1;
    }
    return out;
}

void write(std::string& out, const base::Json& value, const std::string& indent);

// What follows "key:" or "-", its line break included.
void writeAfter(std::string& out, const base::Json& value, const std::string& indent, bool inList) {
    if (value.is_structured() && !value.empty()) {
        if (inList) {
            std::string block;
            write(block, value, indent + "  ");
            out += " " + block.substr(indent.size() + 2);
        } else {
            out += "\n";
            // Lists stand at their key's own depth, as kubectl prints them.
            write(out, value, value.is_array() ? indent : indent + "  ");
        }
    } else if (value.is_string() && literal(value.get<std::string>())) {
        out += " " + blockText(value.get<std::string>(), indent + "  ");
    } else {
        out += " " + scalarText(value) + "\n";
    }
}

void write(std::string& out, const base::Json& value, const std::string& indent) {
    if (value.is_object()) {
        for (const auto& [key, entry] : value.items()) {
            out += indent + keyText(key) + ":";
            writeAfter(out, entry, indent, false);
        }
        return;
    }
    for (const auto& entry : value) {
        out += indent + "-";
        writeAfter(out, entry, indent, true);
    }
}

}  // namespace

std::string toYaml(const base::Json& value) {
    std::string out;
    if (value.is_structured() && !value.empty()) {
        write(out, value, "");
    } else {
        out = scalarText(value) + "\n";
    }
    return out;
}

}  // namespace cli
