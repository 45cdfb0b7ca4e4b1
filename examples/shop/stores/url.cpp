#include "shop/stores/url.h"

#include <curl/curl.h>

#include <charconv>
#include <format>
#include <memory>

namespace shop {

// libcurl's own decoding would accept an invalid escape.
std::optional<std::string> unescaped(std::string_view text) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto digits = text.substr(i + 1, 2);
        unsigned char byte = 0;
        if (text[i] != '%') {
            out += text[i];
        } else if (std::from_chars(digits.begin(), digits.end(), byte, 16).ptr - digits.begin() ==
                       2 &&
                   byte > 0) {
            out += static_cast<char>(byte);
            i += 2;
        } else {
            return std::nullopt;
        }
    }
    return out;
}

std::optional<Url> parseUrl(const std::string& url, std::string_view scheme) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), curl_url_cleanup);
    if (!url.starts_with(std::format("{}://", scheme)) ||
        curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(),
                     CURLU_NON_SUPPORT_SCHEME | CURLU_PATH_AS_IS) != CURLUE_OK) {
        return std::nullopt;
    }
    const auto part = [&](CURLUPart which) {
        char* text = nullptr;
        curl_url_get(parsed.get(), which, &text, 0);
        const std::unique_ptr<char, void (*)(void*)> owner(text, curl_free);
        return std::string(text == nullptr ? "" : text);
    };
    const auto user = unescaped(part(CURLUPART_USER));
    const auto password = unescaped(part(CURLUPART_PASSWORD));
    const auto path = unescaped(part(CURLUPART_PATH));
    const auto host = part(CURLUPART_HOST);
    const auto port = part(CURLUPART_PORT);
    if (!user || !password || !path || port == "0") {
        return std::nullopt;
    }
    return Url{.user = *user,
               .password = *password,
               .host = host.starts_with('[') ? host.substr(1, host.size() - 2) : host,
               .port = port.empty() ? 0 : std::stoi(port),
               .path = path->substr(1)};
}

}  // namespace shop
