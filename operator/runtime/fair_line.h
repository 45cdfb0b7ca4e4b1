// The order in which ready keys get a worker. The backlog of one namespace does not delay the others.
//
//   runtime::FairLine line;
//   line.insert({.priority = 0, .place = 1, .key = {"shop-ns", "shop"}});
//   runtime::FairLine::Entry next = line.pop();
//
// Within a namespace the higher priority goes first, then the lower place. Among namespaces the one
// whose first key has the highest priority goes first, and equal ones take turns. No namespace gets
// two turns in a row while another waits, so a flood of changes cannot starve the periodic
// reconciles that scale somebody else's workers.
//
// Thread safety: as for a plain value.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "kube/resource.h"

namespace runtime {

class FairLine {
  public:
    struct Entry {
        int priority = 0;
        uint64_t place = 0;  // unique in the line
        kube::ObjectKey key;
        bool operator<(const Entry& other) const;
    };

    void insert(Entry entry);
    // An entry that is not in the line is no error.
    void erase(const Entry& entry);
    // The line must not be empty.
    Entry pop();
    // The same among the namespaces that `mayGo` accepts. Empty: none of them has a key.
    std::optional<Entry> pop(const std::function<bool(const std::string&)>& mayGo);

    bool empty() const { return size_ == 0; }
    size_t size() const { return size_; }

  private:
    struct Backlog {
        std::set<Entry> entries;
        uint64_t turn = 0;
        // The first entry, with the namespace's turn as its place.
        Entry head() const;
    };

    template <class Change>
    void update(const std::string& namespace_, Change change);

    std::map<std::string, Backlog> backlogs_;  // by namespace; none is empty
    std::set<Entry> heads_;
    std::string lastServed_;
    uint64_t lastTurn_ = 0;
    size_t size_ = 0;
};

}  // namespace runtime
