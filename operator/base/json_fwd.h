// Forward-declares the JSON type, whose definition is slow to compile. Include this file in
// headers, and base/json.h in sources.
#pragma once

#include <nlohmann/json_fwd.hpp>

namespace base {
template <class Key, class T, class IgnoredLess, class IgnoredAllocator>
struct OrderedMap;
using Json = nlohmann::basic_json<OrderedMap>;
class JsonOutline;
}  // namespace base
