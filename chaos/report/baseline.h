// A baseline holds only for the experiment that it was measured with. Thread safety: pure.
#pragma once

#include <string>

#include "base/json_fwd.h"

namespace chaos::report {

// A digest of what is tested, without how often. It is the same for an experiment and its runs.
std::string experimentHash(const base::Json& spec);

// `status.regression`. `isComparable`: the baseline is of the present experiment.
base::Json regressionOf(const base::Json& accepted, const base::Json& statistics,
                        bool isComparable);

}  // namespace chaos::report
