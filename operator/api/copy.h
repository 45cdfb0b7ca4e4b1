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
    std::vector<std::string> mask;  // the command that masks the copied data; empty for none
    bool streamed = false;          // the kubectl plugin loads the data into the copy
    // Whether the copy's network is restricted. Unset means true, except in a copy that an operator
    // before 0.9 created without isolation.
    std::optional<bool> isolated = {};
    bool operator==(const Copy&) const = default;
};

void readCopy(Fields& spec, std::optional<Copy>& out);
// Checks the rules that involve other sections or the previous spec.
void checkCopy(Fields& spec, const ScalableApp& app);

}  // namespace api
