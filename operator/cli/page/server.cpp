#include "cli/page/server.h"

#include <openssl/rand.h>

#include <array>

#include "base/json.h"
#include "base/text.h"
#include "cli/page/embedded.h"

namespace cli::page {
namespace {

constexpr const char* kPolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for "
    "'script'";

base::Result<std::string> randomToken() {
    std::array<unsigned char, 32> bytes{};
    if (RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) != 1) {
        return base::fail("cannot make the page's token: OpenSSL has no random numbers");
    }
    std::string out;
    for (const auto byte : bytes) {
        out += "0123456789abcdef"[byte % 16];
    }
    return out;
}

}  // namespace

base::Result<std::string> PageServer::listen(uint16_t port) {
    const auto token = randomToken();
    if (!token) {
        return base::fail(token.error().message);
    }
    const auto root = "/" + *token + "/";
    serve(root, "text/html", [] { return std::string(kPageIndexHtml); });
    serve(root + "page.css", "text/css", [] { return std::string(kPagePageCss); });
    serve(root + "page.js", "text/javascript", [] { return std::string(kPagePageJs); });
    serve(root + "state", "application/json", [this] {
        const std::lock_guard lock(mutex_);
        return state_;
    });
    const auto bound = server_.listen("127.0.0.1", port);
    if (!bound) {
        return base::fail(bound.error().message + ": choose another --port, or leave it out");
    }
    port_ = *bound;
    return "http://127.0.0.1:" + std::to_string(*bound) + root;
}

void PageServer::publish(const base::Json& state) {
    auto text = base::dumpJson(state);
    const std::lock_guard lock(mutex_);
    state_ = std::move(text);
}

void PageServer::serve(const std::string& path, const char* type,
                       std::function<std::string()> body) {
    server_.handle(path, [this, type, body = std::move(body)](const auto& request) {
        auto host = base::lowerCase(request.host);
        // Browsers omit the default port from the Host header.
        host += host.find(':') == std::string::npos ? ":80" : "";
        const auto port = ":" + std::to_string(port_);
        if (host != "127.0.0.1" + port && host != "localhost" + port) {
            return runtime::ServerResponse{421, "use the address that the plugin printed\n"};
        }
        return runtime::ServerResponse{.body = body(),
                                       .contentType = std::string(type) + "; charset=utf-8",
                                       .headers = {{"Content-Security-Policy", kPolicy},
                                                   {"Referrer-Policy", "no-referrer"},
                                                   {"X-Content-Type-Options", "nosniff"}}};
    });
}

}  // namespace cli::page
