#include "base/redact.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"

namespace base {
namespace {

constexpr std::string_view kHidden = "***";

constexpr std::array kSecretWords{"secret", "password",   "passwd",       "passphrase",
                                  "token",  "credential", "authorization"};
// These are also parts of ordinary words.
constexpr std::array kShortSecretWords{"pass", "key", "dsn"};

bool hasOneOf(const std::string& text, const auto& words) {
    return std::ranges::any_of(
        words, [&](const char* word) { return text.find(word) != std::string::npos; });
}
constexpr std::string_view kEndOfWord = " \t\r\n\"'`";

// Where the value ends that begins here: after its closing quote, or with the word.
size_t endOfValue(std::string_view text, size_t begin) {
    auto quote = begin < text.size() ? text[begin] : ' ';
    if (quote == '"' || quote == '\'') {
        auto closing = text.find(quote, begin + 1);
        return closing == std::string_view::npos ? text.size() : closing + 1;
    }
    return std::min(text.find_first_of(" \t\r\n\"'`&;", begin), text.size());
}

// The password of `user:password@host`, which begins here: where it begins and ends; {0, 0}: none.
std::pair<size_t, size_t> passwordOfUrl(std::string_view text, size_t begin) {
    constexpr std::pair<size_t, size_t> kNone{0, 0};
    constexpr std::string_view kAfterHost = "/?#";
    text = text.substr(0, text.find_first_of(kEndOfWord, begin));
    auto colon = text.find_first_of(":@/?#", begin);
    auto at = text.rfind('@');
    if (colon == std::string_view::npos || text[colon] != ':' || at == std::string_view::npos ||
        at < colon) {
        return kNone;
    }
    // A password that nobody has encoded may hold any character, the port of a host only digits.
    auto afterPort = text.find_first_not_of("0123456789", colon + 1);
    bool isPort = afterPort > colon + 1 && kAfterHost.find(text[afterPort]) != kAfterHost.npos;
    return isPort ? kNone : std::pair{colon + 1, at};
}

}  // namespace

std::string withoutPasswords(std::string_view text) {
    constexpr std::array<std::string_view, 2> kNames{"password=", "passwd="};
    const auto lower = lowerCase(std::string(text));
    std::string out;
    size_t i = 0;
    while (i < text.size()) {
        auto rest = text.substr(i);
        if (rest.starts_with("://")) {
            auto [begin, end] = passwordOfUrl(text, i + 3);
            if (end > begin) {
                out.append(text.substr(i, begin - i)).append(kHidden);
                i = end;
                continue;
            }
        }
        const auto* name = std::find_if(kNames.begin(), kNames.end(), [&](std::string_view one) {
            return lower.compare(i, one.size(), one) == 0;
        });
        if (name != kNames.end()) {
            auto begin = i + name->size();
            i = endOfValue(text, begin);
            out.append(rest.substr(0, name->size())).append(i > begin ? kHidden : "");
            continue;
        }
        out += text[i++];
    }
    return out;
}

bool suggestsSecret(std::string_view name) {
    const auto lower = lowerCase(std::string(name));
    return hasOneOf(lower, kSecretWords) || hasOneOf(lower, kShortSecretWords);
}

bool suggestsSecretInText(std::string_view word) {
    const auto lower = lowerCase(std::string(word));
    const bool looksLikeName =
        word.find_first_of("_-") != std::string_view::npos ||
        std::ranges::none_of(word, [](char c) { return c >= 'a' && c <= 'z'; });
    const bool endsWithShortWord = std::ranges::any_of(
        kShortSecretWords, [&](const char* one) { return lower.ends_with(one); });
    return hasOneOf(lower, kSecretWords) || lower.find("apikey") != std::string::npos ||
           (looksLikeName ? hasOneOf(lower, kShortSecretWords)
                          : endsWithShortWord && lower != "key");
}

}  // namespace base
