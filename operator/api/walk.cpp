// The methods of `Fields` that list, write or copy the fields of a parsed spec (see selection.h).
#include <algorithm>

#include "api/fields.h"

namespace api {

Fields& Fields::operator[](Traits traits) {
    if (traits.effect == Effect::Inherited) {
        traits.effect = inherited().effect;
        traits.restarts = inherited().restarts;
    }
    next_ = traits;
    return *this;
}

Traits Fields::inherited() const {
    return parent_.isSection ? Traits()
                             : Traits{.effect = parent_.effect,
                                      .restarts = parent_.restarts,
                                      .frozen = parent_.frozen};
}

Traits& Fields::nextTraits() {
    return next_ ? *next_ : next_.emplace(inherited());
}

Walk::Step Fields::step(const char* name) {
    const auto traits = nextTraits();
    next_.reset();
    if (walk_ == nullptr) {
        return {};
    }
    if (walk_->mode == Walk::Mode::List) {
        walk_->listed.push_back(
            {.path = pathOf(name), .traits = traits, .byDefault = {}, .isWritable = isWritable_});
        return {.field = &walk_->listed.back()};
    }
    const auto found = walk_->reached->find(pathOf(name));
    return found == walk_->reached->end() ? Walk::Step() : found->second;
}

void Fields::writeValue(const char* name, const Field& field, base::Json value) {
    if (walk_->mode == Walk::Mode::List) {
        walk_->listed.back().byDefault = std::move(value);
    } else if (field.traits.alwaysWritten || value != field.byDefault) {
        written_[name] = std::move(value);
    }
}

void Fields::walkObject(const char* name, const Field& field,
                        const std::function<void(Fields&)>& read) {
    Fields inner(*walk_, field, problem_);
    read(inner);
    if (field.traits.alwaysWritten || !inner.written_.empty()) {
        written_[name] = inner.takeWritten();
    }
}

void Fields::walkItems(const char* name, Field list, size_t count,
                       const std::function<void(Fields&, size_t)>& read) {
    list.path += "[]";
    auto items = base::Json::array();
    for (size_t i = 0; i < count; ++i) {
        Fields item(*walk_, list, problem_);
        read(item, i);
        items.push_back(item.takeWritten());
    }
    if (!std::ranges::all_of(items, [](const base::Json& item) { return item.empty(); })) {
        written_[name] = std::move(items);
    }
}

}  // namespace api
