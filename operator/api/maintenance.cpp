#include "api/maintenance.h"

#include "api/fields.h"

namespace api {

void readMaintenance(Fields& spec, Maintenance& out) {
    spec.object(
        "maintenance", "Takes the application offline for a change that cannot be made online.",
        [&](Fields& from) {
            from.boolean("enabled", out.enabled,
                         "Visitors get status 503 from the load balancer, which is added if there "
                         "is none. Workers and jobs stop after their current work. Migrations "
                         "still run.");
            from.text("page", out.page, {1, kLongestMaintenancePage},
                      "HTML of the page, with its styles and images inline. Defaults to a plain "
                      "page in English.");
            from.rule(out.page.size() <= kLongestMaintenancePage,
                      "`page` must have at most 32768 bytes: shorten it, or load its images from "
                      "another host",
                      {"size(bytes(self)) <= 32768", "page"});
            from.integer("retryAfterSeconds", out.retryAfterSeconds, 1, 86400,
                         "Value of the `Retry-After` header.");
        });
}

}  // namespace api
