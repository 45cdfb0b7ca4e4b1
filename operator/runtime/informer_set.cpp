#include "runtime/informer_set.h"

#include <algorithm>
#include <utility>

#include "base/log.h"

namespace runtime {
namespace {

constexpr const char* kNamespaceServed = "controller_namespace_served";

// Returns whether the informer can see objects of `scope`, which is "PLURAL" or "PLURAL/NAMESPACE".
bool covers(const InformerOptions& informer, const std::string& scope) {
    const size_t slash = scope.find('/');
    return informer.type.plural == scope.substr(0, slash) &&
           (slash == std::string::npos || informer.namespace_.empty() ||
            informer.namespace_ == scope.substr(slash + 1));
}

Informer::State worstOf(const std::vector<const Informer*>& informers) {
    auto out = Informer::State::Current;
    for (const auto* informer : informers) {
        out = std::max(out, informer->state());
    }
    return out;
}

}  // namespace

InformerSet::InformerSet(Metrics& metrics) : metrics_(metrics) {
    metrics_.define(kNamespaceServed, Metrics::Kind::Gauge,
                    "1 while every kind of a namespace can be listed and watched, else 0");
    scrape_ = metrics_.onScrape([this] {
        for (const auto& [name, state] : states()) {
            metrics_.set(kNamespaceServed, {{"namespace", name}},
                         state == Informer::State::Current ? 1 : 0);
        }
    });
}

Informer& InformerSet::add(std::unique_ptr<Informer> informer) {
    const std::lock_guard lock(mutex_);
    return *informers_.emplace_back(std::move(informer));
}

std::vector<Informer*> InformerSet::require() {
    const std::lock_guard lock(mutex_);
    std::vector<Informer*> out;
    for (const auto& informer : informers_) {
        required_[informer->options().namespace_].push_back(informer.get());
        out.push_back(informer.get());
    }
    return out;
}

// stop() must not hold `mutex_`, because the informers' handlers lock it. Reading `informers_`
// without the lock is safe, because no informer is added after the controllers have stopped.
void InformerSet::stop() {
    for (const auto& informer : informers_) {
        informer->stop();
    }
}

std::string InformerSet::missing() const {
    const std::lock_guard lock(mutex_);
    const bool servesOne = std::ranges::any_of(required_, [](const auto& one) {
        return !one.first.empty() && worstOf(one.second) != Informer::State::NotListed;
    });
    std::string out;
    for (const auto& [name, informers] : required_) {
        for (const auto* informer : informers) {
            if (!informer->store().synced() && (name.empty() || !servesOne)) {
                out.append("not synced: ").append(informer->options().name()).append("\n");
            }
        }
    }
    return out;
}

Informer::State InformerSet::stateOf(const std::string& namespace_) const {
    const std::lock_guard lock(mutex_);
    const auto found = required_.find(namespace_);
    return namespace_.empty() || found == required_.end() ? Informer::State::Current
                                                          : worstOf(found->second);
}

std::map<std::string, Informer::State> InformerSet::states() const {
    const std::lock_guard lock(mutex_);
    std::map<std::string, Informer::State> out;
    for (const auto& [name, informers] : required_) {
        out[name] = worstOf(informers);
    }
    out.erase("");
    return out;
}

// Several informers may watch the same kind, and some of them may never see a given write. It is
// therefore enough that one of them has reached `version`.
bool InformerSet::reached(const std::string& scope, const std::string& version) const {
    const std::lock_guard lock(mutex_);
    bool awaited = false;
    for (const auto& informer : informers_) {
        if (covers(informer->options(), scope)) {
            if (kube::atLeast(informer->store().resourceVersion(), version)) {
                return true;
            }
            awaited = true;
        }
    }
    return !awaited;
}

void InformerSet::logUnserved(base::SteadyTime now, std::chrono::milliseconds patience) {
    for (const auto& [name, state] : states()) {
        if (state == Informer::State::Current) {
            if (const auto was = unserved_.extract(name); was && was.mapped().logged) {
                base::logInfo("a namespace is served again", {{"namespace", name}});
            }
            continue;
        }
        auto& unserved = unserved_.try_emplace(name, Unserved{now}).first->second;
        if (now - unserved.since >= patience && !std::exchange(unserved.logged, true)) {
            base::logError(
                "a namespace is not served: does it exist, and may this account list and watch "
                "there?",
                {{"namespace", name}});
        }
    }
}

}  // namespace runtime
