// `spec.copy`: marks an application as a copy of another one, for staging or review.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace api {

class Fields;
struct ScalableApp;

struct Copy {
    std::string expiresAt;          // RFC 3339; empty: never
    std::vector<std::string> mask;  // a command; empty: the data is not masked
    bool streamed = false;          // the plugin loads the data
    // Unset means isolated, unless an operator before 0.9 created the copy without isolation.
    std::optional<bool> isolated = {};
    bool operator==(const Copy&) const = default;
};

void readCopy(Fields& spec, std::optional<Copy>& out);
// Checks the rules that involve other sections or the previous spec.
void checkCopy(Fields& spec, const ScalableApp& app);

}  // namespace api
