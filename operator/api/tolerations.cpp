#include "api/tolerations.h"

namespace api {

void readTolerations(Fields& overrides, std::vector<Toleration>& out) {
    overrides.list(
        "tolerations", out, {.most = 32}, "Node taints that the pods tolerate.",
        [&](Fields& item, Toleration& toleration) {
            item.text("key", toleration.key, {0, 317},
                      "Key of the taint. Empty matches all taints.");
            item.alwaysWritten().oneOf("operator", toleration.operator_, {"Equal", "Exists"},
                                       "How key and value are compared.");
            item.text("value", toleration.value, {0, 63}, "Value of the taint.");
            item.oneOf("effect", toleration.effect, {"NoSchedule", "PreferNoSchedule", "NoExecute"},
                       "Effect of the taint. Empty matches all effects.");
            item.integer("tolerationSeconds", toleration.tolerationSeconds, 0, 604800,
                         "How long a `NoExecute` taint is tolerated, in seconds.");
            item.rule(!toleration.key.empty() || toleration.operator_ == "Exists",
                      "a toleration without `key` must have `operator: Exists`",
                      {"(has(self.key) && self.key != '') || (has(self.operator) && self.operator "
                       "== 'Exists')"});
            item.rule(toleration.value.empty() || toleration.operator_ == "Equal",
                      "`value` may not be set when `operator` is `Exists`",
                      {"!(has(self.value) && self.value != '') || !has(self.operator) || "
                       "self.operator == 'Equal'"});
        });
}

}  // namespace api
