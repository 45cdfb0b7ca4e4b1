// The address families on which pods of the local cluster listen, from this machine's /proc.
#pragma once

#include <gtest/gtest.h>

#include <vector>

#include "base/json.h"

namespace e2e {

// Erlang's port and the cache's proxy are exempt, because they follow the cluster's family.
[[nodiscard]] testing::AssertionResult listenOnBothFamilies(const std::vector<base::Json>& pods);

}  // namespace e2e
