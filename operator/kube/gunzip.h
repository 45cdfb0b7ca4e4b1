// Decompresses a gzip response. Fails if it is invalid or truncated, or expands beyond `limit`.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace kube {

base::Result<std::string> gunzip(std::string_view packed, size_t limit);

}  // namespace kube
