// Parses the URL of a data store, such as "redis://:secret@cache:6379/0".
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace shop {

struct Url {
    std::string user;
    std::string password;
    std::string host;
    int port = 0;      // 0 if the URL has no port
    std::string path;  // without the leading slash
};

std::optional<Url> parseUrl(const std::string& url, std::string_view scheme);

// Decodes percent escapes. Returns nullopt for an invalid escape or for %00, which ends C strings.
std::optional<std::string> unescaped(std::string_view text);

}  // namespace shop
