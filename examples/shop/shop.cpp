#include "shop/shop.h"

#include <utility>

#include "shop/details.h"
#include "shop/json.h"
#include "shop/query.h"
#include "shop/responses.h"

namespace shop {
namespace {

constexpr Number kProduct{.name = "product", .fallback = 0, .most = 1000000};
constexpr Number kQuantity{.name = "quantity", .fallback = 1, .most = 100};
constexpr std::size_t kLongestName = 100;

Response withoutDatabase() {
    return problem(501, "There is no database: set DATABASE_URL to take orders.");
}

std::string sessionOf(std::string_view cookies) {
    constexpr std::string_view name = "session=";
    auto at = cookies.find(name);
    while (at != std::string_view::npos && at > 0 && cookies[at - 1] != ' ') {
        at = cookies.find(name, at + 1);
    }
    if (at == std::string_view::npos) {
        return "";
    }
    cookies.remove_prefix(at + name.size());
    return std::string(cookies.substr(0, cookies.find(';')));
}

std::string missingOf(const Stores& stores) {
    std::vector<std::string> missing;
    const auto note = [&missing](const std::string& url, const char* name) {
        if (url.empty()) {
            missing.emplace_back(name);
        }
    };
    note(stores.database, "database");
    note(stores.cache, "cache");
    note(stores.sessions, "sessions");
    note(stores.queue, "queue");
    return jsonText(missing);
}

}  // namespace

Shop::Shop(const Options& options, const std::string& hostname)
    : hostname_(hostname), zone_(options.zone), missing_(missingOf(options.stores)) {
    const Stores& stores = options.stores;
    if (!stores.cache.empty()) {
        cache_ = Redis::at(stores.cache);
    }
    if (!stores.replica.empty()) {
        replica_ = std::make_unique<Database>(stores.replica);
    }
    if (!stores.sessions.empty()) {
        sessions_ = Redis::at(stores.sessions);
        visits_ = std::make_unique<Visits>(*sessions_);
    }
    if (!stores.database.empty()) {
        database_ = std::make_unique<Database>(stores.database);
        showcase_ = std::make_unique<Showcase>(*database_, cache_.get(), options.cacheTtl);
        orders_ = std::make_unique<Orders>(*database_, hostname, stores.shard, stores.shards);
        outbox_ = std::make_unique<Outbox>(
            *orders_, Outbox::Options{.queue = stores.queue, .handling = options.handling});
    }
    if (database_ && stores.bucket.given()) {
        pictures_ = std::make_unique<Pictures>(*database_, stores);
    }
    catalogue_ = std::make_unique<Catalogue>(Catalogue::Sources{.cache = cache_.get(),
                                                                .keep = options.cacheTtl,
                                                                .database = database_.get(),
                                                                .replica = replica_.get()});
}

Response Shop::withPodHeaders(Response response) const {
    response.headers.push_back({.name = "Cache-Control", .value = "no-store"});
    response.headers.push_back({.name = "X-Pod", .value = hostname_});
    if (!zone_.empty()) {
        response.headers.push_back({.name = "X-Zone", .value = zone_});
    }
    return response;
}

std::vector<Route> Shop::routes() {
    const auto route = [this](const char* path, Method method, auto answer) {
        return Route{.path = path,
                     .method = method,
                     .slow = true,
                     .answer = [this, answer](const Request& request) {
                         return withPodHeaders(answer(request));
                     }};
    };
    const auto shown = [&](const char* path, Method method, auto answer) {
        return route(path, method, [this, answer](const Request& request) {
            return showcase_ ? answer(*showcase_, request) : withoutDatabase();
        });
    };
    std::vector<Route> out{
        shown("/bestseller", Method::Get, [](Showcase& of, auto&) { return of.bestseller(); }),
        shown("/wish", Method::Get, [](Showcase& of, auto& request) { return of.wish(request); }),
        shown("/wish", Method::Post,
              [](Showcase& of, auto& request) { return of.setWish(request); }),
        shown("/views", Method::Get, [](Showcase& of, auto&) { return of.views(); }),
        shown("/views", Method::Post, [](Showcase& of, auto&) { return of.addView(); }),
        route("/visit", Method::Get, [this](auto& request) { return visit(request); }),
        route("/products", Method::Get, [this](auto&) { return products(); }),
        route("/orders", Method::Get, [this](auto& request) { return order(request); }),
        route("/orders", Method::Post, [this](auto& request) { return placeOrder(request); }),
        route("/details", Method::Get,
              [this](auto& request) {
                  return database_ ? details(*database_, request) : withoutDatabase();
              }),
    };
    if (pictures_) {
        out.push_back(route("/pictures/link", Method::Post,
                            [this](auto& request) { return pictures_->beginUpload(request); }));
        out.push_back(route("/pictures", Method::Post,
                            [this](auto& request) { return pictures_->add(request); }));
        out.push_back(route("/pictures", Method::Get,
                            [this](auto& request) { return pictures_->list(request); }));
    }
    return out;
}

Route Shop::metricsRoute() {
    return {.path = "/metrics", .slow = true, .answer = [this](const Request&) {
                return Response{.body = metrics_.text(visits_ ? visits_->active() : std::nullopt)};
            }};
}

// {"missing":["queue"],"visit":{"count":3,"pods":["shop-web-abc12"],"orders":[]}}
Response Shop::visit(const Request& request) {
    std::string body =
        "{\"missing\":" + missing_ + (pictures_ ? ",\"pictures\":true" : "") + ",\"visit\":";
    const auto visit =
        visits_ ? visits_->enter(sessionOf(request.cookie), hostname_) : std::nullopt;
    if (!visit) {
        return json(body + "null}\n");
    }
    Response response = json(body + "{\"count\":" + std::to_string(visit->count) +
                             ",\"pods\":" + jsonText(visit->pods) +
                             ",\"orders\":" + jsonText(visit->orders) + "}}\n");
    response.headers.push_back(
        {.name = "Set-Cookie",
         .value = "session=" + visit->session + "; Path=/; Max-Age=1800; HttpOnly; SameSite=Lax"});
    return response;
}

// {"from":"cache","freshAfter":287,"products":[...]}
Response Shop::products() const {
    const auto page = catalogue_->page();
    if (!page) {
        return problem(503, "The database does not answer, and the cache has no products.");
    }
    return json("{\"from\":" + jsonText(page->from) + ",\"freshAfter\":" +
                std::to_string(page->freshAfter) + ",\"products\":" + page->products + "}\n");
}

Response Shop::placeOrder(const Request& request) {
    const auto product = number(request.body, kProduct);
    const auto quantity = number(request.body, kQuantity);
    if (!product || !quantity) {
        return refusal(request.body, product ? kQuantity : kProduct);
    }
    const auto name = text(request.body, "name");
    const auto key = text(request.body, "key");
    if (*quantity == 0 || !name || name->size() > kLongestName || !key ||
        (!key->empty() && !isKey(*key))) {
        return problem(400,
                       "An order needs a quantity of 1 to 100, a name of at most 100 bytes "
                       "and, if any, a key of 8 to 64 letters, digits and '-'.");
    }
    if (!orders_) {
        return withoutDatabase();
    }
    const Order order{.key = key->empty() ? newKey() : *key,
                      .product = *product,
                      .quantity = *quantity,
                      .name = *name,
                      .request = std::string(request.id)};
    switch (orders_->place(order, [this](int64_t cents) { metrics_.addOrder(cents); })) {
        case Orders::Outcome::Done:
            break;
        case Orders::Outcome::Lost:
            return problem(503,
                           "The database does not answer. Order again with the same key: it "
                           "is written once.");
        case Orders::Outcome::NoSuchProduct:
            return problem(400, "There is no such product: GET /products lists them.");
        default:
            return problem(400, "The name is no text in UTF-8.");
    }
    outbox_->wake();
    if (visits_) {
        visits_->remember(sessionOf(request.cookie), order.key);
    }
    Response response = json("{\"key\":" + jsonText(order.key) + "}\n");
    response.status = 201;
    return response;
}

Response Shop::order(const Request& request) {
    if (!orders_) {
        return withoutDatabase();
    }
    const auto key = text(request.query, "key");
    const auto state = key && isKey(*key) ? orders_->state(*key)
                                          : Orders::State{.outcome = Orders::Outcome::NoSuchOrder};
    if (state.outcome == Orders::Outcome::Lost) {
        return problem(503, "The database does not answer.");
    }
    if (state.outcome != Orders::Outcome::Done) {
        return problem(404, "There is no order of this key.");
    }
    return json(state.json + "\n");
}

}  // namespace shop
