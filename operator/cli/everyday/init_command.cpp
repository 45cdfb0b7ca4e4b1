#include "cli/everyday/init_command.h"

#include <iostream>
#include <set>
#include <sstream>

#include "cli/common/manifest.h"
#include "cli/everyday/embedded.h"
#include "plan/common/filled.h"

namespace cli {
namespace {

// A line of the template that begins with [PART] is only for that part.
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
    auto out =
        plan::filled(templateWith(parts), {{"purpose", !sessions ? "Cache"
                                                       : cache   ? "CacheAndSession"
                                                                 : "Session"},
                                           {"redisVariables", !sessions ? "CACHE_URL"
                                                              : cache   ? "CACHE_URL, SESSION_URL"
                                                                        : "SESSION_URL"},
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
