#include "plan/cdn/nginx_parts.h"

namespace plan::nginx {
namespace {

constexpr int64_t kConnectAttempts = 5;

// The web origin is a Service, which routes each new connection to one of its pods, including those
// on a lost node. A request is sent again only if no connection was made, so any method is safe.
std::string attemptLocation(int64_t attempt, const std::string& pass) {
    std::string out = "        location @attempt-" + number(attempt) + " {\n";
    if (attempt > 1) {
        out +=
            "            if ($upstream_connect_time ~ \"[0-9]$\") {\n"
            "                return 502;\n"
            "            }\n"
            // The first attempt has failed before it had an address.
            "            if ($upstream_connect_time = \"\") {\n"
            "                set $edge_origin $edge_web_address;\n"
            "            }\n";
    }
    if (attempt < kConnectAttempts) {
        out +=
            "            resolver_timeout 500ms;\n"
            "            proxy_connect_timeout 250ms;\n"
            "            error_page 502 504 = @attempt-" +
            number(attempt + 1) + ";\n";
    } else {
        out += "            proxy_connect_timeout 1500ms;\n";
    }
    return out + "            proxy_request_buffering on;\n" + pass + "        }\n";
}

std::string webServer(const std::string& name, const std::string& settings,
                      const std::string& pass) {
    std::string out = "    server {\n        listen " + socketOf(name) + ";\n" + settings +
                      "        recursive_error_pages on;\n"
                      "        location / {\n"
                      "            error_page 463 = @attempt-1;\n"
                      "            if ($edge_repeatable) {\n"
                      "                return 463;\n"
                      "            }\n" +
                      pass + "        }\n";
    for (int64_t attempt = 1; attempt <= kConnectAttempts; ++attempt) {
        out += attemptLocation(attempt, pass);
    }
    return out + "    }\n";
}

}  // namespace

// The origins from this one on: each step asks its own and then the next step.
std::string stepOf(const std::vector<api::CdnOrigin>& origins, size_t index) {
    std::string name = number(static_cast<int64_t>(index));
    std::string next = "origins-" + number(static_cast<int64_t>(index) + 1);
    std::string out = upstream("origins-" + name,
                               member("origin-" + origins[index].name) +
                                   (index + 1 < origins.size() ? member(next, " backup") : ""));
    if (index > 0) {
        out += inner("origins-" + name,
                     "            proxy_buffering off;\n"
                     "            proxy_request_buffering off;\n"
                     "            proxy_pass_header X-Accel-Redirect;\n"
                     "            proxy_pass_header X-Accel-Buffering;\n"
                     "            proxy_pass http://origins-" +
                         name + ";\n");
    }
    return out;
}

std::string originServer(const NginxModel& model, const api::CdnOrigin& origin) {
    std::string host = origin.isWeb() ? model.webHost : origin.host;
    std::string port = number(origin.isWeb() ? 80 : origin.port);
    bool tls = !origin.isWeb() && origin.usesTls();
    // By a variable: looked up when it is asked, so that a name that is unknown hurts nobody else.
    std::string out = "            set $edge_origin " + host + ";\n" +
                      "            proxy_buffering off;\n"
                      "            proxy_request_buffering off;\n";
    // Before 1.23 a variable has the first line of an answer's header only; this one has all.
    out +=
        "            proxy_hide_header X-Edge-Cache-Control;\n"
        "            add_header X-Edge-Cache-Control $sent_http_cache_control always;\n"
        "            add_header X-Accel-Redirect $edge_again always;\n"
        "            proxy_set_header X-Edge-Withheld \"\";\n" +
        std::string(origin.isWeb() ? "            include /tmp/edge-key.conf;\n" : "") +
        "            proxy_set_header Host " +
        (origin.isWeb() ? "$edge_host" : host + (tls || port == "80" ? "" : ":" + port)) +
        ";\n"
        "            proxy_set_header Upgrade $http_upgrade;\n"
        "            proxy_set_header Connection $edge_connection;\n";
    // CGI-style servers read these as the headers in which the edge describes the visitor.
    for (const char* name :
         {"X_Real_IP", "X-Real_IP", "X_Real-IP", "X_Forwarded_For", "X-Forwarded_For",
          "X_Forwarded-For", "X_Forwarded_Host", "X-Forwarded_Host", "X_Forwarded-Host"}) {
        out += std::string("            proxy_set_header ") + name + " \"\";\n";
    }
    if (tls) {
        out += "            proxy_ssl_server_name on;\n            proxy_ssl_name " + host +
               ";\n"
               "            proxy_ssl_verify on;\n"
               "            proxy_ssl_verify_depth 4;\n"
               "            proxy_ssl_trusted_certificate /tmp/ca.crt;\n";
    }
    std::string pass = std::string("            proxy_pass ") + (tls ? "https" : "http") +
                       "://$edge_origin:" + port + ";\n";
    std::string name = "origin-" + origin.name;
    return origin.isWeb() ? webServer(name, out, pass) : inner(name, out + pass);
}

}  // namespace plan::nginx
