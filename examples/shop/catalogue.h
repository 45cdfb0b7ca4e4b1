// What the shop sells, read through the cache.
//
//   shop::Catalogue catalogue({.cache = &redis, .keep = 300s, .database = &primary,
//                              .replica = &replica});
//   const auto page = catalogue.page();         // nothing: no store that has it answers
//   std::cout << page->from;                    // "cache", "replica", "primary" or "program"
//
// Each store may be missing or lost: without a cache the database is asked each time, and what the
// cache has is given out without a database. Thread safety: any thread.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "shop/database.h"
#include "shop/stores/redis.h"

namespace shop {

struct CataloguePage {
    std::string products;    // JSON: an array
    std::string from;        // who had it
    int64_t freshAfter = 0;  // seconds until the cache forgets it
};

class Catalogue {
  public:
    struct Sources {
        Redis* cache = nullptr;
        std::chrono::seconds keep{300};
        Database* database = nullptr;
        Database* replica = nullptr;
    };

    explicit Catalogue(const Sources& sources) : sources_(sources) {}

    std::optional<CataloguePage> page() const;

  private:
    std::optional<CataloguePage> read(Database* from) const;

    const Sources sources_;
};

}  // namespace shop
