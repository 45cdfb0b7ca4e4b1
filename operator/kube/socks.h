// A SOCKS 5 client (RFC 1928) with user and password authentication (RFC 1929). As with kubectl,
// the proxy resolves the server's name.
#pragma once

#include <string>

#include "kube/connection.h"

namespace kube {

// Turns `connection`, which is open to the proxy, into a tunnel to the URL `server`.
ApiResult<void> openSocksTunnel(Connection& connection, const std::string& proxy,
                                const std::string& server, const Limits& limits);

}  // namespace kube
