#include "shop/details.h"

#include "shop/query.h"
#include "shop/responses.h"

namespace shop {
namespace {

constexpr const char* kAll =
    "SELECT coalesce(jsonb_object_agg(product, details), '{}') "
    "FROM (SELECT product, details FROM product_details ORDER BY product LIMIT 100) first";

// The GIN index serves `@>` for any attribute name. MATERIALIZED keeps the planner from scanning
// the primary key in the hope of finding 100 matches early.
constexpr const char* kMatching =
    "WITH found AS MATERIALIZED (SELECT product, details FROM product_details "
    "WHERE details @> jsonb_build_object($1::text, $2::text)) "
    "SELECT coalesce(jsonb_object_agg(product, details), '{}') "
    "FROM (SELECT product, details FROM found ORDER BY product LIMIT 100) first";

constexpr std::string_view kInvalidText = "22021";

Response badFilter() {
    return problem(400, "A filter needs a name and a value in UTF-8: ?name=material&value=oak.");
}

}  // namespace

Response details(Database& database, const Request& request) {
    const auto name = text(request.query, "name");
    const auto value = text(request.query, "value");
    if (!name || !value || name->empty() != value->empty()) {
        return badFilter();
    }
    const Rows rows = name->empty() ? database.run(kAll) : database.run(kMatching, {*name, *value});
    if (rows.state == kInvalidText) {
        return badFilter();
    }
    return rows.done() ? json("{\"details\":" + rows.values[0][0] + "}\n")
                       : problem(503, "The database does not answer.");
}

}  // namespace shop
