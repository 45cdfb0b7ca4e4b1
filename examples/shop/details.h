// Product details. They differ for each kind of product, so they are documents in a `jsonb` column.
#pragma once

#include "shop/database.h"
#include "shop/routes.h"

namespace shop {

// Returns the details of the first 100 products that match a query such as
// ?name=material&value=oak, in the form {"details":{"2":{"material":"oak","seat":"45 cm"}}}.
Response details(Database& database, const Request& request);

}  // namespace shop
