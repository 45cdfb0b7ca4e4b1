// How the static plugin speaks to the API server: by Boost.Beast, whatever KUBE_TRANSPORT says.
// Debian has cpprestsdk as a shared library only.
#include "kube/transport.h"

#ifdef __GLIBC__
#include <nss.h>
#endif

namespace kube {

std::shared_ptr<Transport> makeTransport(const ClusterConfig& config) {
#ifdef __GLIBC__
    // These two ways to look up a host are part of a static glibc. Any other that this machine may
    // name in nsswitch.conf would be loaded from the machine's own glibc, of another version.
    ::__nss_configure_lookup("hosts", "files dns");
#endif
    return makeBeastTransport(config);
}

}  // namespace kube
