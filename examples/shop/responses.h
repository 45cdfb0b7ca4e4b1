// The shop's JSON responses.
#pragma once

#include <string>
#include <utility>

#include "shop/json.h"
#include "shop/routes.h"

namespace shop {

inline Response json(std::string body) {
    return {.type = "application/json", .body = std::move(body)};
}

inline Response problem(unsigned status, const std::string& text) {
    return {.status = status,
            .type = "application/json",
            .body = "{\"error\":" + jsonText(text) + "}\n"};
}

}  // namespace shop
