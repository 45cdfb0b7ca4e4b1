#include "runtime/store.h"

#include <mutex>
#include <utility>

namespace runtime {

void Store::setIndex(IndexFunction function) {
    std::unique_lock lock(mutex_);
    index_ = std::move(function);
    for (const auto& object : objects_->list()) {
        objects_->put(*object);
    }
}

IndexFunction Store::index() const {
    return [this](const kube::Meta& object) { return index_ ? index_(object) : ""; };
}

kube::ObjectPtr Store::get(const kube::ObjectKey& key) const {
    std::shared_lock lock(mutex_);
    return objects_->get(key);
}

std::vector<kube::ObjectPtr> Store::list() const {
    std::shared_lock lock(mutex_);
    return objects_->list();
}

std::vector<kube::ObjectPtr> Store::byIndex(const std::string& key) const {
    std::shared_lock lock(mutex_);
    return objects_->byIndex(key);
}

size_t Store::size() const {
    std::shared_lock lock(mutex_);
    return objects_->size();
}

bool Store::synced() const {
    std::shared_lock lock(mutex_);
    return synced_;
}

std::string Store::resourceVersion() const {
    std::shared_lock lock(mutex_);
    return resourceVersion_;
}

void Store::raise(const std::string& resourceVersion) {
    if (kube::atLeast(resourceVersion, resourceVersion_)) {
        resourceVersion_ = resourceVersion;
    }
}

Store::Change Store::upsert(kube::ObjectPtr object) {
    const auto& meta = object->meta();
    auto before = objects_->get(meta.key);
    std::unique_lock lock(mutex_);
    raise(meta.resourceVersion);
    if (before != nullptr && kube::atLeast(before->meta().resourceVersion, meta.resourceVersion)) {
        return {before, before};
    }
    objects_->put(*object);
    return {std::move(before), std::move(object)};
}

Store::Change Store::erase(const kube::ObjectKey& key, const std::string& resourceVersion) {
    auto before = objects_->get(key);
    std::unique_lock lock(mutex_);
    raise(resourceVersion);
    if (before == nullptr || !kube::atLeast(resourceVersion, before->meta().resourceVersion)) {
        return {};
    }
    objects_->erase(key);
    return {std::move(before), nullptr};
}

// Changes are told one by one: a list of them would hold every object unpacked.
void Store::replace(std::shared_ptr<ObjectTable> objects, const std::string& resourceVersion,
                    const std::function<void(const Change&)>& tell) {
    std::unique_lock lock(mutex_);
    const auto old = std::exchange(objects_, std::move(objects));
    // The list is the truth even where its version is lower: the server was restored from a backup.
    resourceVersion_ = resourceVersion;
    synced_ = true;
    lock.unlock();

    auto sameIn = [](const ObjectTable& table, const kube::Meta& object) {
        auto found = table.get(object.key);
        return found != nullptr && found->meta().uid == object.uid ? found : nullptr;
    };
    old->forEach([&](const kube::ObjectPtr& before) {
        if (sameIn(*objects_, before->meta()) == nullptr) {
            tell({before, nullptr});
        }
    });
    objects_->forEach([&](const kube::ObjectPtr& after) {
        auto before = sameIn(*old, after->meta());
        if (before == nullptr || before->meta().resourceVersion != after->meta().resourceVersion) {
            tell({before, after});
        }
    });
}

void Store::advance(const std::string& resourceVersion) {
    std::unique_lock lock(mutex_);
    raise(resourceVersion);
}

}  // namespace runtime
