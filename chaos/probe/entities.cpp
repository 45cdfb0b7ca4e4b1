#include "chaos/probe/entities.h"

#include <charconv>
#include <cstdint>
#include <map>

#include "base/text.h"

namespace chaos::probe {
namespace {

constexpr size_t kLongestEntity = 12;

// Returns the code point of an HTML entity, given as "amp" or "#38", or 0 if it is unknown.
uint32_t codePointOfEntity(std::string_view name) {
    static const std::map<std::string_view, uint32_t> kNamed{
        {"amp", '&'},   {"lt", '<'},   {"gt", '>'},  {"quot", '"'},
        {"apos", '\''}, {"plus", '+'}, {"sol", '/'}, {"equals", '='}};
    if (!name.starts_with('#')) {
        const auto found = kNamed.find(name);
        return found == kNamed.end() ? 0 : found->second;
    }
    const bool hexadecimal = name.starts_with("#x") || name.starts_with("#X");
    name.remove_prefix(hexadecimal ? 2 : 1);
    uint32_t code = 0;
    const auto read =
        std::from_chars(name.data(), name.data() + name.size(), code, hexadecimal ? 16 : 10);
    return read.ptr == name.data() + name.size() && code <= 0x10FFFF ? code : 0;
}

}  // namespace

std::string decodeEntities(std::string_view text) {
    std::string out;
    while (!text.empty()) {
        const auto end =
            text.front() == '&' ? text.substr(0, kLongestEntity).find(';') : std::string_view::npos;
        const auto code =
            end == std::string_view::npos ? 0 : codePointOfEntity(text.substr(1, end - 1));
        if (code == 0) {
            out += text.front();
            text.remove_prefix(1);
        } else {
            base::appendUtf8(out, code);
            text.remove_prefix(end + 1);
        }
    }
    return out;
}

}  // namespace chaos::probe
