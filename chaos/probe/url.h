// Parses the only URL form that a probe supports: http://HOST[:PORT][/PATH].
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"

namespace chaos::probe {

struct Url {
    std::string host;
    uint16_t port = 80;
    std::string path = "/";  // includes the query
};

base::Result<Url> parseUrl(std::string_view text);

}  // namespace chaos::probe
