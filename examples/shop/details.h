// Product details. Each kind of product has other ones, so they are documents in a `jsonb` column.
//
//   shop::Response response = shop::details(database, request);   // ?name=material&value=oak
//
// Thread safety: any thread.
#pragma once

#include "shop/database.h"
#include "shop/routes.h"

namespace shop {

// {"details":{"2":{"material":"oak","seat":"45 cm"}}}: of the first 100 products that match.
Response details(Database& database, const Request& request);

}  // namespace shop
