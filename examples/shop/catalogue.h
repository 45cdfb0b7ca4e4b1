// The shop's product list, read through the cache.
//
// Any store may be missing or unreachable. Without a cache, every call queries the database.
// Without a database, cached data is still served. page() returns nullopt if no store can supply
// the list. Thread-safe.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>

#include "shop/database.h"
#include "shop/stores/redis.h"

namespace shop {

struct CataloguePage {
    std::string products;    // a JSON array
    std::string from;        // the source: "cache", "replica", "primary" or "program"
    int64_t freshAfter = 0;  // seconds until the cache entry expires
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
