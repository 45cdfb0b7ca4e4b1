#include "chaos/report/baseline.h"

#include <map>

#include "base/digest.h"
#include "base/json.h"
#include "chaos/report/statistics.h"

namespace chaos::report {
namespace {

void addLeaves(const base::Json& value, const std::string& path,
               std::map<std::string, std::string>& out) {
    if (!value.is_structured()) {
        out[path] = base::dumpJson(value);
        return;
    }
    for (const auto& item : value.items()) {
        addLeaves(item.value(), std::string(path).append("/").append(item.key()), out);
    }
}

}  // namespace

std::string experimentHash(const base::Json& spec) {
    std::map<std::string, std::string> leaves;  // sorted, because the order of fields means nothing
    addLeaves(spec, "", leaves);
    for (const char* field : {"/runs", "/control", "/runToken", "/runsHistoryLimit", "/experiment",
                              "/generation", "/ordinal", "/withoutFault"}) {
        leaves.erase(field);
    }
    std::string text;
    for (const auto& [path, value] : leaves) {
        text.append(path).append("=").append(value).append("\n");
    }
    return base::shortDigest(text);
}

Regression regressionOf(const Statistics& accepted, const Statistics& now, bool isComparable) {
    if (!isComparable) {
        return {.message =
                    "the baseline is from before an edit of the experiment: set a new one with "
                    "kubectl scalableapp chaos accept"};
    }
    return compare(withConsistentCounts(accepted), now);
}

}  // namespace chaos::report
