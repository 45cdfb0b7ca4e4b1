#include "cli/regions/pair.h"

#include "cli/common/interrupt.h"
#include "cli/regions/view.h"

namespace cli::regions {

int withRegion(const Globals& globals, const std::string& name,
               const std::function<int(const NamedApp&)>& use) {
    return withApp(globals, name, [&](const NamedApp& app) {
        return base::at(app.json, "/spec/geo/regions") == nullptr
                   ? complain(app.key.str() + " has no `geo.regions`", kFailed)
                   : use(app);
    });
}

int withPair(const Globals& globals, const RegionFlags& flags,
             const std::function<int(const Pair&)>& use) {
    if (!flags.namesPeer()) {
        return complain("name the other region's kubeconfig context with --peer-context");
    }
    return withRegion(globals, flags.name, [&](const NamedApp& own) {
        Globals other = globals;
        other.context = flags.peerContext.empty() ? globals.context : flags.peerContext;
        other.namespace_ = flags.peerNamespace.empty() ? globals.namespace_ : flags.peerNamespace;
        return withRegion(other, flags.name, [&](const NamedApp& peer) {
            if (regionOf(own.json) == regionOf(peer.json)) {
                return complain("both contexts lead to the region " + regionOf(own.json) +
                                    ": correct --peer-context, or `geo.region` in one of them",
                                kFailed);
            }
            return use({.own = own, .peer = peer, .peerGlobals = other});
        });
    });
}

base::Status setPrimary(const NamedApp& app, const base::Json& primary) {
    base::Json whole{{"forceTerm", nullptr}, {"discardTerm", nullptr}};
    whole.update(primary);
    auto done = app.merge({{"spec", {{"geo", {{"primary", std::move(whole)}}}}}});
    if (!done) {
        return base::fail(regionOf(app.json) + ": " + done.error().str());
    }
    return {};
}

base::Status awaitRegion(const NamedApp& app, std::chrono::steady_clock::time_point deadline,
                         const std::function<bool(const api::AppStatus&)>& holds) {
    std::string last = "its status cannot be read";
    do {
        if (auto now = app.again()) {
            const auto status = api::statusIn<api::AppStatus>((*now)->json());
            if (holds(status)) {
                return {};
            }
            last = regionMessage(status);
        } else if (now.error().is(kube::ErrorKind::Forbidden)) {
            return base::fail(cannotFollow("`geo.primary` is changed", now.error()));
        }
    } while (std::chrono::steady_clock::now() < deadline &&
             sleepUnlessInterrupted(std::chrono::milliseconds(250)));
    return base::fail("still waiting for " + regionOf(app.json) + ": " + last);
}

base::Result<base::Json> handOver(const Pair& pair, const std::string& to,
                                  std::chrono::seconds timeout) {
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    const bool toOwn = regionOf(pair.own.json) == to;
    const auto& source = toOwn ? pair.peer : pair.own;
    const auto& target = toOwn ? pair.own : pair.peer;
    const auto sourceNow = source.again();
    const auto targetNow = target.again();
    if (!sourceNow || !targetNow) {
        return base::fail((sourceNow ? targetNow : sourceNow).error().str());
    }
    auto primary = handoverTo(to, (*sourceNow)->json(), (*targetNow)->json());
    if (!primary) {
        return primary;
    }
    const auto term = base::intAt(*primary, "/term").value_or(0);
    // The future primary's spec is patched first. That has no effect until the current primary's
    // spec is patched too, so if either patch fails, the primary region stays the same.
    auto done = setPrimary(target, *primary);
    done = done ? setPrimary(source, *primary) : done;
    for (const auto* app : {&target, &source}) {
        if (done) {
            const auto state =
                app == &target ? api::RegionState::Primary : api::RegionState::Following;
            done = awaitRegion(*app, deadline, [&](const api::AppStatus& now) {
                return isInSync(now) && isIn(now, state, term);
            });
        }
    }
    if (!done) {
        return base::fail(done.error().message);
    }
    return primary;
}

}  // namespace cli::regions
