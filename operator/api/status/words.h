// Enums whose values are stored as the names of their enumerators.
//
//   SA_WORDS(Step, Copying, Done);
//   api::word(Step::Done);          // "Done"
//   api::parseWord<Step>("Later");  // empty
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#define SA_WORDS(Name, ...)                   \
    enum class Name { __VA_ARGS__ };          \
    constexpr const char* listOfWords(Name) { \
        return #__VA_ARGS__;                  \
    }                                         \
    static_assert(true)

namespace api {

template <class Enum>
concept Worded = requires(Enum value) {
    listOfWords(value);
};

std::vector<std::string> splitWords(std::string_view list);

template <Worded Enum>
const std::vector<std::string>& allWords() {
    static const auto kWords = splitWords(listOfWords(Enum()));
    return kWords;
}

template <Worded Enum>
const std::string& word(Enum value) {
    return allWords<Enum>().at(static_cast<size_t>(value));
}

template <Worded Enum>
std::string word(const std::optional<Enum>& value) {
    return value ? word(*value) : "";
}

// Returns nothing for an unknown word, which a newer release may have written.
template <Worded Enum>
std::optional<Enum> parseWord(std::string_view text) {
    const auto& all = allWords<Enum>();
    const auto found = std::ranges::find(all, text);
    return found == all.end() ? std::nullopt
                              : std::optional(static_cast<Enum>(found - all.begin()));
}

}  // namespace api
