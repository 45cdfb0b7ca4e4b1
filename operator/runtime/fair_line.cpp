#include "runtime/fair_line.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace runtime {

bool FairLine::Entry::operator<(const Entry& other) const {
    return std::tie(other.priority, place) < std::tie(priority, other.place);
}

FairLine::Entry FairLine::Backlog::head() const {
    return {.priority = entries.begin()->priority, .place = turn, .key = entries.begin()->key};
}

// Applies a change to one namespace's queue. All changes go through here to keep `heads_` and
// `size_` consistent.
template <class Change>
void FairLine::update(const std::string& namespace_, Change change) {
    auto [it, fresh] = backlogs_.try_emplace(namespace_);
    Backlog& backlog = it->second;
    if (fresh) {
        backlog.turn = ++lastTurn_;
    } else {
        heads_.erase(backlog.head());
    }
    size_ -= backlog.entries.size();
    change(backlog);
    size_ += backlog.entries.size();
    if (backlog.entries.empty()) {
        backlogs_.erase(it);
    } else {
        heads_.insert(backlog.head());
    }
}

void FairLine::insert(Entry entry) {
    update(entry.key.namespace_,
           [&](Backlog& backlog) { backlog.entries.insert(std::move(entry)); });
}

void FairLine::erase(const Entry& entry) {
    update(entry.key.namespace_, [&](Backlog& backlog) { backlog.entries.erase(entry); });
}

FairLine::Entry FairLine::pop() {
    return pop([](const std::string&) { return true; }).value_or(Entry());
}

std::optional<FairLine::Entry> FairLine::pop(const std::function<bool(const std::string&)>& mayGo) {
    const auto goes = [&](const Entry& entry) { return mayGo(entry.key.namespace_); };
    auto head = std::ranges::find_if(heads_, goes);
    if (head == heads_.end()) {
        return std::nullopt;
    }
    if (head->key.namespace_ == lastServed_) {
        const auto other = std::find_if(std::next(head), heads_.end(), goes);
        head = other == heads_.end() ? head : other;
    }
    lastServed_ = head->key.namespace_;
    Entry next;
    update(lastServed_, [&](Backlog& backlog) {
        next = std::move(backlog.entries.extract(backlog.entries.begin()).value());
        backlog.turn = ++lastTurn_;
    });
    return next;
}

}  // namespace runtime
