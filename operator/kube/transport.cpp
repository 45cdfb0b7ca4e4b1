#include "kube/transport.h"

#include "kube/environment.h"
#include "kube/server_url.h"

namespace kube {

std::shared_ptr<Transport> makeTransport(const ClusterConfig& config) {
    // cpprestsdk knows only http:// proxies, and takes an IPv6 address for a name to resolve.
    const std::string proxy = proxyFor(config, originalEnvironment());
    const bool cpprestCan =
        (proxy.empty() || proxy.starts_with("http://")) &&
        hostOf(proxy.empty() ? config.server : proxy).find(':') == std::string::npos;
    return config.transport == TransportKind::Cpprest && cpprestCan ? makeCpprestTransport(config)
                                                                    : makeBeastTransport(config);
}

}  // namespace kube
