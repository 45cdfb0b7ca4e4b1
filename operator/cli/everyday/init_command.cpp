#include "cli/everyday/init_command.h"

#include <format>
#include <iostream>
#include <set>
#include <sstream>
#include <utility>

#include "cli/common/manifest.h"
#include "cli/everyday/embedded.h"
#include "plan/common/filled.h"
#include "plan/diff.h"

namespace cli {
namespace {

// Returns the manifest template. A line that begins with [PART] is kept only if PART is in `parts`.
std::string templateWith(const std::set<std::string>& parts) {
    std::string out;
    std::istringstream lines{std::string(kEverydayInitTemplate)};
    for (std::string line; std::getline(lines, line);) {
        const auto text = line.starts_with('[') ? line.find(']') + 1 : 0;
        if (text == 0 || parts.contains(line.substr(1, text - 2))) {
            out += line.substr(text) + "\n";
        }
    }
    return out;
}

// Derives two cron schedules from a hash of the name: a daily backup between 00:00 and 03:59, and a
// weekly test restore (rehearsal) two hours later.
std::pair<std::string, std::string> spreadSchedules(const std::string& name) {
    constexpr int kHex = 16;
    const auto hash = std::stoull(plan::intentHash(base::Json(name)), nullptr, kHex);
    const auto minute = hash % 60;
    const auto hour = hash / 60 % 4;
    return {std::format("{} {} * * *", minute, hour),
            std::format("{} {} * * {}", minute, hour + 2, hash / 240 % 7)};
}

}  // namespace

base::Result<std::string> firstManifest(const InitFlags& flags) {
    std::set<std::string> parts(flags.with.begin(), flags.with.end());
    const bool cache = parts.contains("cache");
    const bool sessions = parts.contains("sessions");
    if (cache || sessions) {
        parts.insert("redis");
    }
    if (!flags.secret.empty()) {
        parts.insert("secret");
    }
    const auto [backups, rehearsals] = spreadSchedules(flags.name);
    auto out =
        plan::filled(templateWith(parts), {{"purpose", !sessions ? "Cache"
                                                       : cache   ? "CacheAndSession"
                                                                 : "Session"},
                                           {"redisVariables", !sessions ? "CACHE_URL"
                                                              : cache   ? "CACHE_URL, SESSION_URL"
                                                                        : "SESSION_URL"},
                                           {"backupSchedule", base::dumpJson(backups)},
                                           {"rehearsalSchedule", base::dumpJson(rehearsals)},
                                           {"name", base::dumpJson(flags.name)},
                                           {"secret", base::dumpJson(flags.secret)},
                                           {"image", base::dumpJson(flags.image)}});
    Manifests checked;
    addManifests(checked, "the manifest", out, "");
    if (!checked.errors.empty()) {
        return base::fail(checked.errors.front());
    }
    return out;
}

int initCommand(const Globals& /*globals*/, const InitFlags& flags) {
    const auto manifest = firstManifest(flags);
    if (!manifest) {
        return complain(manifest.error().message, kFailed);
    }
    std::cout << *manifest;
    return kOk;
}

}  // namespace cli
