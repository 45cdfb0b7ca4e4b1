#include "base/label_selector.h"

#include <algorithm>

#include "base/json.h"

namespace base {
namespace {

bool holds(const Json& expression, const Json& labels) {
    const auto label = labels.find(textAt(expression, "/key"));
    const bool present = label != labels.end();
    const auto& values = arrayAt(expression, "/values");
    const bool listed = present && std::find(values.begin(), values.end(), *label) != values.end();
    const auto op = textAt(expression, "/operator");
    return (op == "In" && listed) || (op == "NotIn" && !listed) || (op == "Exists" && present) ||
           (op == "DoesNotExist" && !present);
}

}  // namespace

bool matchesSelector(const Json& selector, const Json& labels) {
    if (const Json* wanted = at(selector, "/matchLabels")) {
        for (const auto& [key, value] : wanted->items()) {
            const auto label = labels.find(key);
            if (label == labels.end() || *label != value) {
                return false;
            }
        }
    }
    const auto& expressions = arrayAt(selector, "/matchExpressions");
    return selector.is_object() && std::all_of(expressions.begin(), expressions.end(),
                                               [&](const Json& one) { return holds(one, labels); });
}

}  // namespace base
