// Configures TLS for connections to the API server, for any HTTP library. It trusts only the
// cluster's CA (or the system's CAs if none is given), lets OpenSSL verify the server's name or
// address, and sets the client certificate and SNI. Call configure() once per connection, before
// the handshake.
//
// The CA and client certificate are reread for each connection, so rotation needs no restart. If
// the files are half written, the last working versions are used. If there are none, the handshake
// fails, because a server would treat a client without a certificate as anonymous and always return
// 403. Thread-safe. Calls block to read small files.
#pragma once

#include <memory>
#include <string>

#include "kube/config.h"
#include "kube/credentials.h"

struct ssl_ctx_st;  // OpenSSL's SSL_CTX

namespace kube {

class TlsSetup {
  public:
    TlsSetup(const ClusterConfig& config, std::shared_ptr<Credentials> credentials);

    // Sets up `context`. A problem is not returned: it fails the handshake, and takeError() reports
    // it.
    void configure(ssl_ctx_st* context);
    // Returns and clears the reason why the last handshake failed. Returns "" if none failed.
    std::string takeError();
    // Returns the client certificate's generation, which increases whenever a different, usable
    // certificate is loaded. Connections opened at a lower generation use an old certificate.
    int identity();

  private:
    class Impl;
    // shared with each SSL_CTX, as connections may outlive this object
    std::shared_ptr<Impl> impl_;
};

}  // namespace kube
