#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_admission.h"
#include "plan/cdn/nginx_claims.h"
#include "plan/cdn/nginx_parts.h"
#include "plan/common/filled.h"

namespace plan::nginx {
namespace {

constexpr int64_t kConnectAttempts = 5;

// The web origin is a Service, which routes each new connection to one of its pods, including those
// on a lost node. A request is sent again only if no connection was made, so any method is safe.
std::string attemptLocation(int64_t attempt, const std::string& pass, bool hasNextOrigin) {
    std::string out = "        location @attempt-" + number(attempt) + " {\n";
    if (attempt > 1) {
        out += filled(withoutComments(kCdnNextAttemptConf),
                      {{"giveUp", hasNextOrigin ? "503" : "502"}});
    }
    if (hasNextOrigin) {
        out += std::string("            error_page 503") +
               (attempt < kConnectAttempts ? "" : " 502 504") + " = @next-origin;\n";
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

std::string attemptLocations(const std::string& pass, bool hasNextOrigin = false) {
    std::string out;
    for (int64_t attempt = 1; attempt <= kConnectAttempts; ++attempt) {
        out += attemptLocation(attempt, pass, hasNextOrigin);
    }
    return out;
}

std::string toKeptAttempt(const NginxModel& model, const std::string& condition) {
    return model.keepsConnections ? divert(condition, 466, "@kept") : "";
}

// It takes the place of the first attempt.
std::string keptAttempt(const NginxModel& model, const std::string& rules, bool hasNextOrigin) {
    if (!model.keepsConnections) {
        return "";
    }
    return "        location @kept {\n" + withoutComments(kCdnKeptAttemptConf) +
           (hasNextOrigin ? "            error_page 503 = @next-origin;\n" : "") + rules +
           "            proxy_pass http://balancers$request_uri;\n        }\n";
}

std::string webServer(const NginxModel& model, const std::string& name, const std::string& settings,
                      const std::string& pass) {
    return serverOn(name) + settings +
           filled(kCdnFirstAttemptConf, {{"kept", toKeptAttempt(model, "$edge_step_keeps")}}) +
           pass + "        }\n" + keptAttempt(model, "", false) + attemptLocations(pass) +
           "    }\n";
}

}  // namespace

std::string wholeLocations(const NginxModel& model) {
    if (!model.cdn.origins.front().isWeb()) {
        return "        location @whole {\n" + passed(model) + "        }\n";
    }
    // The origin's own server would double the cost of a request.
    const bool hasNext = !hasOnlyWebOrigin(model.cdn);
    const std::string rules = passRules(model, hasNext) + withoutComments(kCdnOriginHeadersConf) +
                              withoutClaims(model) + "            include /tmp/edge-key.conf;\n";
    const std::string direct =
        rules + "            proxy_pass http://$edge_origin:80$request_uri;\n";
    return filled(kCdnDirectConf, {{"host", model.webHost},
                                   {"kept", toKeptAttempt(model, "$edge_keeps")},
                                   {"when", hasNext ? "$edge_plain_read" : "$edge_repeatable"}}) +
           (hasNext ? passed(model) : direct) + "        }\n" + keptAttempt(model, rules, hasNext) +
           attemptLocations(direct, hasNext) +
           (hasNext ? filled(withoutComments(kCdnDirectNextConf),
                             {{"pass", passed(model, "origins-1")}})
                    : "");
}

// The origins from this one on: each step asks its own and then the next step.
std::string stepOf(const std::vector<api::CdnOrigin>& origins, size_t index) {
    std::string name = number(static_cast<int64_t>(index));
    std::string next = "origins-" + number(static_cast<int64_t>(index) + 1);
    std::string out = upstream("origins-" + name,
                               member("origin-" + origins[index].name) +
                                   (index + 1 < origins.size() ? member(next, " backup") : ""));
    if (index > 0) {
        out += inner("origins-" + name,
                     filled(withoutComments(kCdnNextOriginConf), {{"index", name}}));
    }
    return out;
}

std::string originServer(const NginxModel& model, const api::CdnOrigin& origin) {
    std::string host = origin.isWeb() ? model.webHost : origin.host;
    std::string port = number(origin.isWeb() ? 80 : origin.port);
    bool tls = !origin.isWeb() && origin.usesTls();
    // A further origin answers during an outage, when the copies are needed. So it withdraws none.
    const bool withdraws = origin.name == model.cdn.origins.front().name;
    // By a variable: looked up when it is asked, so that a name that is unknown hurts nobody else.
    std::string out =
        filled(withoutComments(kCdnOriginConf),
               {{"host", host}, {"next", withdraws ? "$edge_next" : "$edge_next_otherwise"}}) +
        std::string(origin.isWeb() ? "            include /tmp/edge-key.conf;\n" : "") +
        "            proxy_set_header Host " +
        (origin.isWeb() ? "$edge_host" : host + (tls || port == "80" ? "" : ":" + port)) + ";\n" +
        withoutComments(kCdnOriginHeadersConf) + withoutClaims(model) + admitRelayed(model.limits);
    if (tls) {
        out += filled(withoutComments(kCdnOriginTlsConf), {{"host", host}});
    }
    std::string pass = std::string("            proxy_pass ") + (tls ? "https" : "http") +
                       "://$edge_origin:" + port + ";\n";
    std::string name = "origin-" + origin.name;
    return origin.isWeb() ? webServer(model, name, out, pass) : inner(name, out + pass);
}

}  // namespace plan::nginx
