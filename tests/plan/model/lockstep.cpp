// A ModelCluster in lockstep with a test that makes the plans, and may change what they are made from.
#include <gtest/gtest.h>

#include <utility>

#include "plan/diff.h"
#include "plan/model/model_cluster.h"

namespace model_test {
namespace {

using base::Json;

std::pair<std::string, std::string> kindAndNameOf(const Json& object) {
    return {base::textAt(object, "/kind"), base::textAt(object, "/metadata/name")};
}

}  // namespace

bool ModelCluster::follow(const api::ScalableApp& app, const plan::Plan& planned,
                          plan::Observed& seen) {
    app_ = app;
    now_ = seen.now;
    const int64_t shown = writes_;
    adoptObjects(seen.children);
    const int64_t adopted = writes_;
    carryOut(planned);
    std::vector<Actor> kubelets;
    addKubelets(kubelets);
    for (const auto& kubelet : kubelets) {
        kubelet();
    }
    if (writes_ != shown) {
        runUntilPodsAreAwaited();
        showObjects(seen.children, shown);
    }
    showAnswers(seen);
    return writes_ != adopted;
}

void ModelCluster::adoptObjects(const std::vector<Json>& children) {
    std::set<const Stored*> kept;
    for (const auto& child : children) {
        const auto [kind, name] = kindAndNameOf(child);
        const auto [entry, isNew] = real_[kind].try_emplace(name);
        auto& stored = entry->second;
        stored.isHandMade = stored.isHandMade || isNew;
        EXPECT_TRUE(kept.insert(&stored).second) << "there are two of " << kind << " " << name;
        if (stored.object != child) {
            adopt(stored, child);
        }
    }
    std::vector<std::pair<std::string, std::string>> deleted;
    for (const auto& [kind, objects] : real_) {
        for (const auto& [name, stored] : objects) {
            if (!kept.contains(&stored)) {
                deleted.emplace_back(kind, name);
            }
        }
    }
    for (const auto& [kind, name] : deleted) {
        if (kind == "Pod") {
            erase(kind, name);
        } else if (find(kind, name) != nullptr) {  // or it has gone with its owner
            remove(kind, name);
        }
    }
}

void ModelCluster::adopt(Stored& stored, const Json& object) {
    if (const auto* notes = base::at(object, "/metadata/annotations")) {
        const auto* before = base::at(stored.object, "/metadata/annotations");
        for (const auto& note : notes->items()) {
            if (before == nullptr || before->value(note.key(), Json()) != note.value()) {
                stored.patchedAnnotations[note.key()] = note.value().get<std::string>();
            }
        }
    }
    stored.object = object;
    if (const auto* pod = base::at(object, "/spec/template")) {
        stored.revision = plan::intentHash(*pod);
    }
    touch(stored);
}

void ModelCluster::runUntilPodsAreAwaited() {
    for (bool acted = true; std::exchange(acted, false);) {
        std::vector<Actor> all;
        addControllers(all);
        addServers(all);
        for (const auto& actor : all) {
            acted = actor() || acted;
        }
    }
}

// Only what has changed is copied, and the order stays.
void ModelCluster::showObjects(std::vector<Json>& children, int64_t shownVersion) const {
    std::erase_if(children, [&](const Json& child) {
        const auto [kind, name] = kindAndNameOf(child);
        return find(kind, name) == nullptr;
    });
    std::set<const Stored*> shown;
    for (auto& child : children) {
        const auto [kind, name] = kindAndNameOf(child);
        const auto* stored = find(kind, name);
        shown.insert(stored);
        if (stored->version > shownVersion) {
            child = stored->object;
        }
    }
    for (const auto& [kind, objects] : real_) {
        for (const auto& [name, stored] : objects) {
            if (!shown.contains(&stored)) {
                children.push_back(stored.object);
            }
        }
    }
}

// The test's answers stay where no server of the model has one.
void ModelCluster::showAnswers(plan::Observed& seen) {
    auto byHand = std::exchange(seen.answers, {});
    for (const auto& id : std::exchange(shownAnswers_, {})) {
        byHand.erase(id);
    }
    auto levels = seen.levels;  // the load is the test's alone
    addAnswers(seen);
    seen.levels = std::move(levels);
    for (const auto& answer : seen.answers) {
        shownAnswers_.insert(answer.first);
    }
    seen.answers.merge(byHand);
}

}  // namespace model_test
