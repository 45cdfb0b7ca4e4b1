#include "plan/common/edge_key.h"

#include <algorithm>

namespace plan {

using base::Json;

std::string edgeKeyName(const api::ScalableApp& app) {
    return app.name + "-edge-key";
}

Json edgeKeyVariable(const api::ScalableApp& app) {
    return {{"name", kEdgeKeyVariable},
            {"valueFrom", {{"secretKeyRef", {{"name", edgeKeyName(app)}, {"key", "key"}}}}}};
}

bool haveEdgeKey(const Json& containers) {
    return std::any_of(containers.begin(), containers.end(), [](const Json& container) {
        const auto& variables = base::arrayAt(container, "/env");
        return std::any_of(variables.begin(), variables.end(), [](const Json& variable) {
            return variable.value("name", "") == kEdgeKeyVariable;
        });
    });
}

}  // namespace plan
