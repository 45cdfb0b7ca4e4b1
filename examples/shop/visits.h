// What the shop remembers of a visitor, in a store that all pods share: any of them may answer.
//
//   shop::Visits visits(redis);
//   const auto visit = visits.enter(cookie, "shop-web-abc12");    // nothing: the store is lost
//   visit->count;                                  // 3: the third page of this visitor
//   visits.remember(visit->session, "6f1c...");    // an order of theirs
//
// Thread safety: any thread.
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
    std::vector<std::string> pods = {};    // that have answered this visitor
    std::vector<std::string> orders = {};  // the last five, newest first
};

class Visits {
  public:
    explicit Visits(Redis& store) : store_(store) {}

    // `session`: what the visitor says it is; a new one begins when there is none of that name.
    std::optional<Visit> enter(const std::string& session, const std::string& pod);
    void remember(const std::string& session, const std::string& order);
    // Sessions with a visit in the last five minutes; nothing: the store is lost.
    std::optional<int64_t> active();

  private:
    Redis& store_;
};

// 32 hexadecimal digits that nobody can guess: for sessions and orders.
std::string newKey();
// Whether it looks like a key: 8 to 64 letters, digits and '-'.
bool isKey(std::string_view text);

}  // namespace shop
