#include "shop/catalogue.h"

#include "shop/caching/cache_aside.h"

namespace shop {
namespace {

constexpr const char* kKey = "shop:products";

}  // namespace

std::optional<CataloguePage> Catalogue::read(Database* from) const {
    if (from == nullptr) {
        return std::nullopt;
    }
    const Rows rows = from->run(
        "SELECT coalesce(json_agg(p ORDER BY p.id), '[]'), pg_is_in_recovery() "
        "FROM (SELECT id, name, cents, sold FROM products) p");
    if (!rows.done()) {
        return std::nullopt;
    }
    const auto& line = rows.values.front();
    return CataloguePage{.products = line[0], .from = line[1] == "t" ? "replica" : "primary"};
}

std::optional<CataloguePage> Catalogue::page() const {
    if (sources_.database == nullptr) {
        return CataloguePage{.products = std::string(firstProducts()), .from = "program"};
    }
    std::string from = "cache";
    const auto found = cacheAside(sources_.cache, kKey, sources_.keep, [&] {
        auto page = read(sources_.replica);
        // A replica is lost, or has no tables yet: only the primary can make them.
        if (!page) {
            page = read(sources_.database);
        }
        from = page ? page->from : "";
        return page ? std::optional(page->products) : std::nullopt;
    });
    if (!found) {
        return std::nullopt;
    }
    return CataloguePage{.products = found->value, .from = from, .freshAfter = found->secondsLeft};
}

}  // namespace shop
