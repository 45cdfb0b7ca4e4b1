// Visitor sessions. They live in a store that all pods share, so any pod can serve any visitor.
//
//   const auto visit = visits.enter(cookie, "shop-web-abc12");    // nullopt if the store is down
//   visit->count;                                  // the visitor's number of page views
//   visits.remember(visit->session, "6f1c...");    // adds an order to the session
//
// Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "shop/stores/redis.h"

namespace shop {

struct Visit {
    std::string session;
    int64_t count = 0;
    std::vector<std::string> pods = {};    // the pods that have served this visitor
    std::vector<std::string> orders = {};  // the last five orders, newest first
};

class Visits {
  public:
    explicit Visits(Redis& store) : store_(store) {}

    // Records a visit. `session` is the ID sent by the visitor. An unknown ID starts a new session.
    std::optional<Visit> enter(const std::string& session, const std::string& pod);
    void remember(const std::string& session, const std::string& order);
    // Counts the sessions with a visit in the last five minutes. Returns nullopt if the store is
    // down.
    std::optional<int64_t> active();

  private:
    Redis& store_;
};

// Returns 32 unguessable hexadecimal digits, for use as a session or order key.
std::string newKey();
// Returns whether `text` is a valid key: 8 to 64 letters, digits and '-'.
bool isKey(std::string_view text);

}  // namespace shop
