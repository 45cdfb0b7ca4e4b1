#include "cli/everyday/secret_values.h"

#include <termios.h>
#include <unistd.h>
#include <algorithm>
#include <fstream>
#include <iostream>

namespace cli {
namespace {

constexpr size_t kMostSecretBytes = size_t{1} << 20;

base::Result<std::string> readWithoutEcho(const std::string& prompt) {
    termios before{};
    tcgetattr(STDIN_FILENO, &before);
    auto silent = before;
    // Ctrl-C ends the line instead of the process, so that the echo can be turned on again.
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

// Removes the byte-order mark and the final line end that editors and `echo` add.
base::Result<std::string> typedValue(std::string text) {
    if (text.contains('\0')) {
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
        // The error omits the file name, which may be the secret value typed by mistake.
        return base::fail(file.empty() ? "cannot read standard input"
                                       : "cannot read the file that --from-file names");
    }
    return out;
}

}  // namespace

base::Result<EnvValues> readSecretValues(const std::string& file, const std::string& key) {
    auto input = readSecretInput(file, key.empty() ? "KEY=VALUE" : key);
    if (input && (file.empty() || key.empty())) {
        input = typedValue(*input);
    }
    if (!input) {
        return std::unexpected(input.error());
    }
    auto out = key.empty() ? parseEnvFile(*input) : EnvValues{{key, {.text = *input}}};
    // Empty input is refused, because it usually comes from an unset CI variable.
    if (out && (out->empty() || input->empty())) {
        return base::fail(
            "the input is empty: to set an empty value, give the line KEY=\"\" and name no key");
    }
    return out;
}

}  // namespace cli
