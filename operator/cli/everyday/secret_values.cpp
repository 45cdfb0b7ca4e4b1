#include "cli/everyday/secret_values.h"

#include <termios.h>
#include <unistd.h>
#include <algorithm>
#include <cctype>
#include <fstream>
#include <iostream>
#include <sstream>

#include "base/line_ends.h"
#include "kube/encoding.h"

namespace cli {
namespace {

constexpr size_t kMostSecretBytes = size_t{1} << 20;

base::Result<std::string> readWithoutEcho(const std::string& prompt) {
    termios before{};
    tcgetattr(STDIN_FILENO, &before);
    auto silent = before;
    // Ctrl-C ends the line instead of the process, which has to turn the echo on again.
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO | ISIG);
    silent.c_cc[VEOL] = before.c_cc[VINTR];
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
    std::cerr << prompt << ": ";
    std::string line(kMostSecretBytes, '\0');
    line.resize(
        static_cast<size_t>(std::max<ssize_t>(0, ::read(STDIN_FILENO, line.data(), line.size()))));
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    std::cerr << '\n';
    if (!line.ends_with('\n')) {
        return base::fail("interrupted");
    }
    return line;
}

}  // namespace

bool isSecretKey(const std::string& text) {
    return !text.empty() && std::ranges::all_of(text, [](unsigned char c) {
        return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
    });
}

base::Result<std::string> typedValue(std::string text) {
    if (text.find('\0') != std::string::npos) {
        return base::fail(
            "the input is UTF-16 or binary: save it as UTF-8, or name a key and use --from-file");
    }
    text.erase(0, text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
    for (const char end : {'\n', '\r'}) {
        if (text.ends_with(end)) {
            text.pop_back();
        }
    }
    return text;
}

base::Result<SecretValues> parseAssignments(const std::string& text) {
    const auto plain = typedValue(base::withoutBareCarriageReturns(text));
    if (!plain) {
        return base::failWith(plain.error());
    }
    SecretValues out;
    std::istringstream lines(*plain);
    int number = 0;
    for (std::string whole; std::getline(lines, whole);) {
        ++number;
        auto line = kube::trim(whole);
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        line.remove_prefix(line.starts_with("export ") ? line.find(' ') : 0);
        const auto equals = line.find('=');
        const std::string key(kube::trim(line.substr(0, equals)));
        const auto value = kube::trim(line.substr(equals + 1));
        const bool isQuoted = value.starts_with('"') || value.starts_with('\'');
        if (equals == std::string_view::npos || !isSecretKey(key) ||
            (isQuoted && (value.size() < 2 || value.back() != value.front()))) {
            return base::fail(
                "line " + std::to_string(number) +
                " is not KEY=VALUE: for a single value, name its key after the application");
        }
        out[key] = isQuoted ? value.substr(1, value.size() - 2) : value;
    }
    return out;
}

base::Result<std::string> readSecretInput(const std::string& file, const std::string& prompt) {
    if (file.empty() && isatty(STDIN_FILENO) != 0) {
        return readWithoutEcho(prompt);
    }
    std::ifstream named(file, std::ios::binary);
    auto& input = file.empty() ? std::cin : named;
    std::string out(kMostSecretBytes + 1, '\0');
    input.read(out.data(), std::ssize(out));
    out.resize(static_cast<size_t>(input.gcount()));
    if (out.size() > kMostSecretBytes) {
        return base::fail("the input is larger than the 1 MiB that a Secret can hold");
    }
    if (!input.eof()) {
        return base::fail("cannot read " + (file.empty() ? "standard input" : file));
    }
    return out;
}

}  // namespace cli
