// The shop's data stores and the routes that need them. The routes must not outlive the Shop.
//
// Every response is specific to one visitor, and names the serving pod and zone in X-Pod and
// X-Zone. A request that needs an unreachable store gets a 503 with the reason. Thread-safe.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "shop/catalogue.h"
#include "shop/database.h"
#include "shop/metrics.h"
#include "shop/options.h"
#include "shop/orders.h"
#include "shop/outbox.h"
#include "shop/pictures/pictures.h"
#include "shop/routes.h"
#include "shop/showcase.h"
#include "shop/stores/redis.h"
#include "shop/visits.h"

namespace shop {

class Shop {
  public:
    Shop(const Options& options, const std::string& hostname);

    std::vector<Route> routes();
    Route metricsRoute();

  private:
    Response visit(const Request& request);
    Response products() const;
    Response placeOrder(const Request& request);
    Response order(const Request& request);
    Response withPodHeaders(Response response) const;

    const std::string hostname_;
    const std::string zone_;
    std::string missing_;  // the stores that are not configured, as JSON
    Metrics metrics_;
    std::unique_ptr<Database> database_;
    std::unique_ptr<Database> replica_;
    std::unique_ptr<Redis> cache_;
    std::unique_ptr<Redis> sessions_;
    std::unique_ptr<Catalogue> catalogue_;
    std::unique_ptr<Showcase> showcase_;
    std::unique_ptr<Pictures> pictures_;
    std::unique_ptr<Visits> visits_;
    std::unique_ptr<Orders> orders_;
    std::unique_ptr<Outbox> outbox_;
};

}  // namespace shop
