// The fields of `spec.web.canary`: a share of the visitors tries a new release before everyone gets it.
#pragma once

#include <cstdint>
#include <optional>

namespace api {

class Fields;
struct ScalableApp;

struct Canary {
    int64_t percent = 25;
    int64_t seconds = 300;
    int64_t slowMilliseconds = 1000;
    bool automatic = true;  // true for `promotion: Automatic`
    bool operator==(const Canary&) const = default;
};

void readCanary(Fields& web, std::optional<Canary>& out);

// Checks the rules between the canary and other sections of the spec.
void checkCanary(Fields& spec, const ScalableApp& app);

}  // namespace api
