// The shop's bestseller, wishes and view counter, which demonstrate the patterns in caching/.
// Thread-safe.
#pragma once

#include <chrono>

#include "shop/caching/local_cache.h"
#include "shop/caching/refresh_ahead.h"
#include "shop/caching/write_behind.h"
#include "shop/database.h"
#include "shop/routes.h"

namespace shop {

class Showcase {
  public:
    // `cache` may be null.
    Showcase(Database& database, Redis* cache, std::chrono::seconds ttl);

    Response bestseller();
    Response wish(const Request& request);
    Response setWish(const Request& request);
    Response views();
    Response addView();

  private:
    std::optional<std::string> valueOf(const std::string& query,
                                       const std::vector<std::string>& values = {});

    Database& database_;
    Redis* cache_;
    const std::chrono::seconds ttl_;
    LocalCache local_{std::chrono::seconds(1)};
    RefreshAhead bestseller_;
    WriteBehind views_;
};

}  // namespace shop
