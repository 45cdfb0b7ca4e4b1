#include "plan/pod/web_health.h"

#include "base/json.h"
#include "plan/pod/web_pods.h"

namespace plan {
namespace {

using base::Json;

const Json* webContainer(const Json& pod) {
    for (const auto& container : base::arrayAt(pod, "/spec/containers")) {
        if (base::textAt(container, "/name") == kWebContainer) {
            return &container;
        }
    }
    return nullptr;
}

int64_t portNamed(const Json& container, const std::string& name) {
    for (const auto& port : base::arrayAt(container, "/ports")) {
        if (base::textAt(port, "/name") == name) {
            return base::intAt(port, "/containerPort").value_or(0);
        }
    }
    return 0;
}

// 0: there is none of that name.
int64_t portOf(const Json& container, const Json& request) {
    auto number = base::intAt(request, "/port");
    return number ? *number : portNamed(container, base::textAt(request, "/port"));
}

// `host` leads to another machine than the pod's, which a proxy cannot do for each of them.
bool isPlain(const Json& request) {
    auto scheme = base::textAt(request, "/scheme");
    return (scheme.empty() || scheme == "HTTP") && base::textAt(request, "/host").empty();
}

}  // namespace

HealthCheck healthCheckOf(const api::ScalableApp& app) {
    HealthCheck own{.path = app.web.health.path, .headers = app.web.health.headers};
    if (const auto port = app.web.health.port.value_or(app.web.port); port != app.web.port) {
        own.port = port;
    }
    if (app.web.overrides.podTemplatePatch.empty()) {
        return own;
    }
    auto pod = webTemplate(app, "");
    const auto* container = pod ? webContainer(*pod) : nullptr;
    if (container == nullptr) {
        return own;
    }
    const auto* request = base::at(*container, "/readinessProbe/httpGet");
    int64_t port = request == nullptr ? 0 : portOf(*container, *request);
    if (port == 0 || !isPlain(*request)) {
        return {.path = "", .headers = {}};
    }
    HealthCheck out{.path = base::textAt(*request, "/path"), .headers = {}};
    if (out.path.empty() || out.path.front() != '/') {
        out.path.insert(0, "/");
    }
    for (const auto& header : base::arrayAt(*request, "/httpHeaders")) {
        out.headers.push_back({base::textAt(header, "/name"), base::textAt(header, "/value")});
    }
    out.port = port == portNamed(*container, kWebPort) ? 0 : port;
    return out;
}

}  // namespace plan
