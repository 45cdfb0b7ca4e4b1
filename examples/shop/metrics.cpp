#include "shop/metrics.h"

namespace shop {
namespace {

std::string family(const std::string& name, const char* type, const char* help, int64_t value) {
    return "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n" + name + " " +
           std::to_string(value) + "\n";
}

}  // namespace

void Metrics::addOrder(int64_t cents) {
    ++orders_;
    cents_ += cents;
}

std::string Metrics::text(std::optional<int64_t> activeUsers) const {
    return family("shop_orders_total", "counter", "Orders placed.", orders_) +
           family("shop_revenue_cents_total", "counter", "Value of the orders placed.", cents_) +
           (activeUsers ? family("shop_active_users", "gauge",
                                 "Sessions with a visit in the last five minutes.", *activeUsers)
                        : "");
}

}  // namespace shop
