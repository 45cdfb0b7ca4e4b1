// The client's side of SOCKS 5 (RFC 1928), with the user and password of RFC 1929.
//
//   auto tunnel = openSocksTunnel(*connection, "socks5://localhost:1080", config.server, limits);
//
// The proxy resolves the server's name, as it does for kubectl. Thread safety: that of the
// connection. Blocking: within the limits.
#pragma once

#include <string>

#include "kube/connection.h"

namespace kube {

// `connection` leads to the proxy. On success it leads to `server`, a URL.
ApiResult<void> openSocksTunnel(Connection& connection, const std::string& proxy,
                                const std::string& server, const Limits& limits);

}  // namespace kube
