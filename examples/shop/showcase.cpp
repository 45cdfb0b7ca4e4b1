#include "shop/showcase.h"

#include "shop/caching/write_through.h"
#include "shop/query.h"
#include "shop/responses.h"
#include "shop/visits.h"

namespace shop {
namespace {

constexpr const char* kWishPrefix = "shop:wish:";

Response answerWith(const char* field, const std::optional<std::string>& value) {
    return value ? json("{" + jsonText(field) + ":" + *value + "}\n")
                 : problem(503, "The database does not answer.");
}

Response withoutKey() {
    return problem(400, "A wish needs a key of 8 to 64 letters, digits and '-'.");
}

}  // namespace

Showcase::Showcase(Database& database, Redis* cache, std::chrono::seconds ttl)
    : database_(database),
      cache_(cache),
      ttl_(ttl),
      bestseller_(
          cache, "shop:bestseller", ttl,
          [this] {
              return valueOf("SELECT to_json(name) FROM products ORDER BY sold DESC, id LIMIT 1");
          }),
      views_(cache, "shop:views", std::chrono::seconds(2), [this](int64_t count) {
          return database_
              .run(
                  "INSERT INTO counters VALUES ('views', $1) ON CONFLICT (name) DO UPDATE SET "
                  "count = counters.count + $1",
                  {std::to_string(count)})
              .done();
      }) {}

std::optional<std::string> Showcase::valueOf(const std::string& query,
                                             const std::vector<std::string>& values) {
    const Rows rows = database_.run(query, values);
    if (!rows.done()) {
        return std::nullopt;
    }
    return rows.values.empty() ? "null" : rows.values[0][0];
}

Response Showcase::bestseller() {
    const auto fromRedis = [this]() -> std::optional<std::string> {
        const auto found = bestseller_.get();
        return found ? std::optional(found->value) : std::nullopt;
    };
    return answerWith("bestseller", local_.get(fromRedis, std::chrono::steady_clock::now()));
}

Response Showcase::wish(const Request& request) {
    const auto key = text(request.query, "key").value_or("");
    if (!isKey(key)) {
        return withoutKey();
    }
    const auto found = cacheAside(cache_, kWishPrefix + key, ttl_, [&] {
        return valueOf("SELECT product FROM wishes WHERE key = $1", {key});
    });
    return answerWith("product", found ? std::optional(found->value) : std::nullopt);
}

Response Showcase::setWish(const Request& request) {
    constexpr Number kWished{.name = "product", .fallback = 0, .most = 1000000};
    const auto key = text(request.body, "key").value_or("");
    const auto product = number(request.body, kWished);
    if (!product || !isKey(key)) {
        return product ? withoutKey() : refusal(request.body, kWished);
    }
    const auto value = std::to_string(*product);
    const bool stored = writeThrough(cache_, kWishPrefix + key, ttl_, value, [&] {
        return database_
            .run("INSERT INTO wishes VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET product = $2",
                 {key, value})
            .done();
    });
    return answerWith("product", stored ? std::optional(value) : std::nullopt);
}

Response Showcase::views() {
    return answerWith("views",
                      valueOf("SELECT coalesce(sum(count), 0) FROM counters WHERE name = 'views'"));
}

Response Showcase::addView() {
    return views_.add() ? json("{}\n")
                        : problem(503, "Neither the cache nor the database answers.");
}

}  // namespace shop
