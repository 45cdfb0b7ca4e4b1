#include "shop/page.h"

#include "shop/page/embedded.h"

namespace shop {
namespace {

Route file(const std::string& name, const std::string& type, std::string_view text) {
    return {.path = "/static/" + name,
            .answer = [page = Response{.type = type, .body = std::string(text)}](auto&) {
                return page;
            }};
}

}  // namespace

Response page(const std::string& bucketOrigin) {
    const std::string forPictures =
        bucketOrigin.empty()
            ? ""
            : "; img-src 'self' " + bucketOrigin + "; connect-src 'self' " + bucketOrigin;
    return {.type = "text/html; charset=utf-8",
            .body = std::string(kPageIndexHtml),
            .headers = {{.name = "Vary", .value = "Accept"},
                        // Nothing from elsewhere, and no script that slipped into the page.
                        {.name = "Content-Security-Policy",
                         .value = "default-src 'self'; base-uri 'none'; frame-ancestors 'none'" +
                                  forPictures}}};
}

std::vector<Route> pageFiles() {
    return {file("shop.css", "text/css", kPageShopCss),
            file("shop.js", "text/javascript", kPageShopJs),
            file("products.svg", "image/svg+xml", kPageProductsSvg)};
}

}  // namespace shop
