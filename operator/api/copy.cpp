#include "api/copy.h"

#include "api/pattern.h"
#include "api/scalable_app.h"
#include "base/clock.h"

namespace api {
namespace {

void readExpiry(Fields& from, std::string& out) {
    from.text("expiresAt", out, {1, 20},
              "When the copy's pods and PVCs are removed, such as `2027-01-31T09:30:00Z`. The "
              "resource stays, with the condition `Expired`.");
    requirePattern(from, "expiresAt", out,
                   "^2[01][0-9]{2}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z$",
                   "must be a time in UTC, such as 2027-01-31T09:30:00Z");
    base::WallTime time;
    from.rule(
        out.size() != 20 || base::parseTime(out, time), "`expiresAt` must be a date that exists",
        {"size(self) != 20 || timestamp(self) > timestamp('1999-01-01T00:00:00Z')", "expiresAt"});
    from.serverRule(
        "`expiresAt` can be set only when the resource is created: leave it as it is, or remove it",
        {"!has(self.expiresAt) || (has(oldSelf.expiresAt) && self.expiresAt == "
         "oldSelf.expiresAt)"});
}

}  // namespace

void readCopy(Fields& spec, std::optional<Copy>& out) {
    spec.object(
        "copy", out,
        "Marks a copy for staging or review, as `kubectl scalableapp copy` makes it. Until its "
        "data is loaded and masked, it has only its servers.",
        [&](Fields& from, Copy& copy) {
            readExpiry(from, copy.expiresAt);
            from.texts("mask", copy.mask, 64, 4096,
                       "Command that changes the copied data, in the application's image. It must "
                       "succeed before the migration or any other pod gets the data.");
            from.boolean("streamed", copy.streamed,
                         "If true, the copy waits for `kubectl scalableapp copy --load`.");
            // `isolated` has no default in the CRD. The API server would apply a default to
            // existing copies too, and so isolate copies that were created without isolation.
            bool isolated = false;
            from.flag("isolated", isolated,
                      "If false, the copy's programs may connect to any address. Otherwise a new "
                      "copy reaches only its own pods and DNS, and starts only when that is "
                      "enforced.");
            if (from.find("isolated") != nullptr) {
                copy.isolated = isolated;
            }
            from.serverRule(
                "`mask` may not be removed, and `streamed` may not change: delete the copy and "
                "make a new one",
                {"self.streamed == oldSelf.streamed && (!has(oldSelf.mask) || size(oldSelf.mask) "
                 "== 0 || (has(self.mask) && size(self.mask) > 0))"});
        });
}

void checkCopy(Fields& spec, const ScalableApp& app) {
    spec.serverRule(
        "`copy` can be set only when the resource is created, and may not be removed: make a new "
        "one with `kubectl scalableapp copy`",
        {"has(self.copy) == has(oldSelf.copy)"});
    const bool getsData = app.copy && (app.copy->streamed || !app.copy->mask.empty());
    spec.rule(!getsData || (app.database && !app.database->sharding && !app.database->import),
              "`copy.mask` and `copy.streamed` need a `database` without `external`, `sharding` "
              "or `import`: remove one of them",
              {"!has(self.copy) || !(self.copy.streamed || (has(self.copy.mask) && "
               "size(self.copy.mask) > 0)) || (has(self.database) && !has(self.database.external) "
               "&& !has(self.database.sharding) && !has(self.database.__import__))"});
    spec.rule(!app.copy || !app.copy->streamed || !app.database || !app.database->restore,
              "`copy.streamed` may not be set together with `database.restore`: remove one of them",
              {"!has(self.copy) || !self.copy.streamed || !has(self.database) || "
               "!has(self.database.restore)"});
}

}  // namespace api
