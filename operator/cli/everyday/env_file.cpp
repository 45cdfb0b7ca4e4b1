#include "cli/everyday/env_file.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "base/line_ends.h"
#include "base/text.h"

namespace cli {
namespace {

constexpr size_t kLongestSecretKey = 253;
constexpr std::string_view kEnvBlanks = " \t";
constexpr const char* kSetItAlone =
    "set this key by itself with `secret set NAME KEY`, which stores its input as it is";

std::string_view withoutLeadingBlanks(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(kEnvBlanks), text.size()));
}

std::string_view withoutTrailingBlanks(std::string_view text) {
    return text.substr(0, text.find_last_not_of(kEnvBlanks) + 1);
}

// Whether the text begins or ends with unusual whitespace, which only some .env parsers remove.
bool hasUnusualSpaceAtAnEnd(std::string_view text) {
    static constexpr std::array kSpaces{
        "\v",     "\f",     "\x1c",   "\x1d",   "\x1e",   "\x1f",   "\xc2\x85", "\u00a0", "\u1680",
        "\u2000", "\u2001", "\u2002", "\u2003", "\u2004", "\u2005", "\u2006",   "\u2007", "\u2008",
        "\u2009", "\u200a", "\u2028", "\u2029", "\u202f", "\u205f", "\u3000",   "\ufeff"};
    return std::ranges::any_of(kSpaces, [&](const char* space) {
        return text.starts_with(space) || text.ends_with(space);
    });
}

base::Result<EnvValue> parsersDisagree(const std::string& about, const std::string& remedy) {
    return base::fail("has " + about + ", which .env parsers read differently: " + remedy);
}

// Each take...() function in this file removes what it has read from the start of `rest`.
std::string_view takeEnvLine(std::string_view& rest) {
    const auto line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    return line;
}

base::Result<EnvValue> takeUnquotedValue(std::string_view& rest) {
    const auto line = takeEnvLine(rest);
    const auto hash = line.find('#');
    const bool hasComment = hash != std::string_view::npos;
    if (hasComment && (hash == 0 || !kEnvBlanks.contains(line[hash - 1]))) {
        return parsersDisagree("a # without a space before it",
                               "put the value in quotes, or a space before the comment");
    }
    const auto value = withoutTrailingBlanks(withoutLeadingBlanks(line.substr(0, hash)));
    if (value.starts_with('`')) {
        return parsersDisagree("a value that begins with a backtick", "put it in quotes");
    }
    if (hasUnusualSpaceAtAnEnd(value)) {
        return parsersDisagree("an unusual space, such as a no-break space, beside its value",
                               "remove it, or put it in quotes");
    }
    return EnvValue{.text = std::string(value), .hadComment = hasComment};
}

base::Result<EnvValue> takeQuotedValue(std::string_view& rest) {
    const char quote = rest.front();
    const auto end = rest.find(quote, 1);
    if (end == std::string_view::npos) {
        return base::fail("has a quote that is never closed");
    }
    // The characters that are refused after a backslash, because .env parsers disagree on them.
    // Only python-dotenv decodes all these escapes. Node's --env-file does not even decode \r.
    const std::string_view disputed = quote == '"' ? "\\'\"abfrtv" : "\\'";
    EnvValue out{.text = {}, .wasQuoted = true};
    for (size_t i = 1; i < end; ++i) {
        const char escaped = rest[i] == '\\' ? rest[i + 1] : '\0';
        if (disputed.contains(escaped)) {
            return parsersDisagree("a backslash between quotes", kSetItAlone);
        }
        const bool isNewline = quote == '"' && escaped == 'n';
        out.text += isNewline ? '\n' : rest[i];
        i += isNewline ? 1 : 0;
    }
    rest.remove_prefix(end + 1);
    const auto after = withoutLeadingBlanks(takeEnvLine(rest));
    out.hadComment = after.starts_with('#');
    if (!after.empty() && !out.hadComment) {
        return parsersDisagree("text after the closing quote",
                               std::string("check the quotes, or ") + kSetItAlone);
    }
    return out;
}

// Reads a quoted or unquoted value from `rest`, which begins after the equals sign.
base::Result<EnvValue> takeEnvValue(std::string_view& rest) {
    const auto start = withoutLeadingBlanks(rest);
    const bool isQuoted = start.starts_with('"') || start.starts_with('\'');
    rest = isQuoted ? start : rest;
    auto out = isQuoted ? takeQuotedValue(rest) : takeUnquotedValue(rest);
    if (!out) {
        return out;
    }
    // ${...} is always refused, because python-dotenv expands it even between single quotes.
    if (out->text.find('}', out->text.find("${")) != std::string::npos) {
        return parsersDisagree("${...}", std::string("write the value out, or ") + kSetItAlone);
    }
    if (!base::isUtf8(out->text)) {
        return base::fail("is not UTF-8: save the file as UTF-8");
    }
    return out;
}

std::string_view envKeyIn(std::string_view beforeEquals) {
    constexpr std::string_view kExport = "export";
    if (beforeEquals.starts_with("export ") || beforeEquals.starts_with("export\t")) {
        beforeEquals.remove_prefix(kExport.size());
    }
    return withoutTrailingBlanks(withoutLeadingBlanks(beforeEquals));
}

}  // namespace

bool isSecretKey(std::string_view text) {
    return !text.empty() && text.size() <= kLongestSecretKey && text != "." &&
           !text.starts_with("..") && std::ranges::all_of(text, [](unsigned char c) {
               return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
           });
}

base::Result<EnvValues> parseEnvFile(const std::string& text) {
    auto plain = base::withoutBareCarriageReturns(text);
    std::erase(plain, '\r');
    EnvValues out;
    std::string_view rest = plain;
    while (!(rest = withoutLeadingBlanks(rest)).empty()) {
        if (rest.starts_with('\n') || rest.starts_with('#')) {
            takeEnvLine(rest);
            continue;
        }
        const auto before = std::string_view(plain).substr(0, plain.size() - rest.size());
        const auto line = [&] {
            return "line " + std::to_string(std::ranges::count(before, '\n') + 1) + " ";
        };
        const auto equals = rest.find('=');
        const auto key = envKeyIn(rest.substr(0, equals));
        if (equals == std::string_view::npos || !isSecretKey(key)) {
            return base::fail(
                line() +
                "is not KEY=VALUE: for a single value, name its key after the application");
        }
        rest.remove_prefix(equals + 1);
        auto value = takeEnvValue(rest);
        if (!value) {
            return base::fail(line() + value.error().message);
        }
        out[std::string(key)] = std::move(*value);
    }
    return out;
}

}  // namespace cli
