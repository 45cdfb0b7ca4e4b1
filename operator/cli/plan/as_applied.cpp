#include "cli/plan/as_applied.h"

#include "cli/common/last_applied.h"

namespace cli {
namespace {

using base::Json;

// Lists are replaced as a whole: so it is for custom resources.
Json merged(const Json& last, const Json& wanted, Json live) {
    for (const auto& [key, value] : last.items()) {
        if (!wanted.contains(key)) {
            live.erase(key);
        }
    }
    for (const auto& [key, value] : wanted.items()) {
        auto there = live.find(key);
        if (value.is_object() && there != live.end() && there->is_object()) {
            auto before = last.find(key);
            bool known = before != last.end() && before->is_object();
            live[key] = merged(known ? *before : Json::object(), value, *there);
        } else {
            live[key] = value;
        }
    }
    return live;
}

}  // namespace

Json specAsApplied(const Json& live, const Json& manifest, bool byKubectl) {
    auto last = lastAppliedOf(live);
    if (byKubectl) {
        last.emplace("spec", Json::object());
    }
    const auto* before = base::at(last, "/spec");
    const auto* now = base::at(live, "/spec");
    if (before == nullptr || !before->is_object() || now == nullptr || !now->is_object()) {
        return manifest.at("spec");
    }
    return merged(*before, manifest.at("spec"), *now);
}

}  // namespace cli
