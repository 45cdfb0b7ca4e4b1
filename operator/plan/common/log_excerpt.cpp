#include "plan/common/log_excerpt.h"

#include <algorithm>
#include <cctype>
#include <sstream>

#include "base/lower_case.h"
#include "base/redact.h"
#include "base/text.h"
#include "plan/failures.h"

namespace plan {
namespace {

constexpr size_t kMaxLines = 20;
constexpr size_t kMaxLineBytes = 300;
// The kubelet keeps the last 2048 bytes, so a log of about this size may begin inside a secret.
constexpr size_t kTruncatedBytes = 2000;
constexpr const char* kMask = "***";

bool isDigit(char c) {
    return std::isdigit(static_cast<unsigned char>(c)) != 0;
}

bool isAlphanumeric(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0;
}

std::vector<std::string> secretNames(const api::ScalableApp& app) {
    std::vector<std::string> out{"password", "passwd", "secret",        "token",
                                 "_key",     "apikey", "authorization", "credential"};
    auto add = [&](const std::vector<api::EnvVar>& env) {
        for (const auto& variable : env) {
            if (variable.secretKeyRef) {
                out.push_back(base::lowerCase(variable.name));
            }
        }
    };
    add(app.env);
    add(app.web.env);
    if (app.migration) {
        add(app.migration->settings.env);
    }
    for (const auto& job : app.jobs) {
        add(job.settings.env);
    }
    return out;
}

// `NAME=value`, `name: value`, `"name" => value`. Nothing says where the value ends.
std::string withoutNamedValues(const std::string& line, const std::vector<std::string>& names) {
    const auto lower = base::lowerCase(line);
    size_t cut = std::string::npos;
    for (const auto& name : names) {
        for (size_t at = lower.find(name); at != std::string::npos; at = lower.find(name, at + 1)) {
            size_t next =
                lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-", at + name.size());
            next = lower.find_first_not_of("\"' ]", next);
            if (next != std::string::npos && (line[next] == '=' || line[next] == ':')) {
                cut = std::min(cut, next + 1);
            }
        }
    }
    return cut == std::string::npos ? line : line.substr(0, cut) + kMask;
}

std::string withoutRandomWords(const std::string& line) {
    constexpr size_t kGeneratedPassword = 32;
    constexpr size_t kShortestKey = 20;
    std::string out;
    for (auto begin = line.begin(); begin != line.end();) {
        auto end = std::max(std::find_if_not(begin, line.end(), isAlphanumeric), begin + 1);
        const std::string word(begin, end);
        bool random = word.size() >= kGeneratedPassword ||
                      (word.size() >= kShortestKey && std::any_of(begin, end, isDigit));
        out += random ? kMask : word;
        begin = end;
    }
    return out;
}

std::string truncated(const std::string& line) {
    if (line.size() <= kMaxLineBytes) {
        return line;
    }
    return base::cutUtf8(line, kMaxLineBytes - 3) + "...";
}

}  // namespace

std::vector<std::string> logExcerpt(const api::ScalableApp& app, const std::string& log) {
    const auto names = secretNames(app);
    std::istringstream lines(log);
    std::string line;
    if (log.size() >= kTruncatedBytes) {
        std::getline(lines, line);
    }
    std::vector<std::string> out;
    while (std::getline(lines, line)) {
        line.erase(line.find_last_not_of(" \t\r") + 1);
        std::replace(line.begin(), line.end(), '\t', ' ');
        if (!line.empty()) {
            line = withoutRandomWords(withoutNamedValues(base::withoutPasswords(line), names));
            out.push_back(truncated(base::oneLine(line)));
        }
    }
    if (out.size() > kMaxLines) {
        out.erase(out.begin(), out.end() - kMaxLines);
    }
    return out;
}

std::string mostTellingLine(const std::vector<std::string>& lines) {
    auto found = std::find_if(lines.rbegin(), lines.rend(), [](const std::string& line) {
        return line.front() != ' ' && (contains(line, "error") || contains(line, "fatal"));
    });
    if (found != lines.rend()) {
        return *found;
    }
    return lines.empty() ? "" : lines.back();
}

}  // namespace plan
