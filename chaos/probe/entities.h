// Decodes HTML character references, as template engines write them.
#pragma once

#include <string>
#include <string_view>

namespace chaos::probe {

// Decodes &#43;, &#x2B; and the common names such as &amp;. Anything else stays as it is.
std::string decodeEntities(std::string_view text);

}  // namespace chaos::probe
