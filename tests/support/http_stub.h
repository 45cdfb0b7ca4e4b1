// A small HTTP/1.1 server on loopback whose behaviour the test scripts: whole responses, streams in
// any pieces, closed or reset connections, silence, TLS and a CONNECT proxy.
//
// The handler runs on the connection's thread and may block (on a Gate or in awaitPeerGone). The
// destructor closes every connection to unblock it. A handler that returns without a response
// closes the connection. HttpStub is thread-safe. A StubReply is valid only inside its handler.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "support/certificates.h"

namespace support {

// A signal that one thread waits for and another gives. wait() returns false after 10 seconds,
// which a test must treat as a failure.
class Gate {
  public:
    void open();
    bool wait() const;

  private:
    mutable std::mutex mutex_;
    mutable std::condition_variable changed_;
    bool open_ = false;
};

struct StubRequest {
    std::string method;
    std::string target;
    std::multimap<std::string, std::string> headers;  // names in lower case
    std::string body;
    int connection = 0;          // The connection's number, from 1.
    int onConnection = 0;        // this request's place on its connection, from 1
    std::string peerCommonName;  // The common name of the client's certificate.
    std::string serverName;      // SNI

    // Returns the first header with this name, or "" if there is none.
    std::string header(const std::string& name) const;
    // Returns all headers with this name, in order of arrival.
    std::vector<std::string> headersNamed(const std::string& name) const;
};

class StubReply {
  public:
    using Headers = std::vector<std::pair<std::string, std::string>>;
    virtual ~StubReply() = default;

    // Sends a complete response with Content-Length.
    void send(int status, std::string_view body, const Headers& headers = {});
    // Starts a streamed response. Call chunk() any number of times, and then end().
    void begin(int status = 200, const Headers& headers = {});
    bool chunk(std::string_view bytes);
    void end();
    // Sends raw bytes, for violating the protocol. Returns false if the peer is gone.
    virtual bool raw(std::string_view bytes) = 0;
    // close() ends the connection with FIN, and reset() with RST.
    virtual void close() = 0;
    virtual void reset() = 0;
    // Waits until the peer closes its end. Returns false after 10 seconds.
    virtual bool awaitPeerGone() = 0;
    // Whether the peer has closed its end; never blocks.
    virtual bool peerGone() = 0;
    // Answers a CONNECT with 200 and passes bytes to and from that loopback port until either ends.
    virtual void tunnelTo(int port) = 0;
};

struct StubTls {
    Identity identity;
    std::string clientAuthority;  // The CA of client certificates (PEM); if empty, none is needed.
    bool clientOptional = false;  // Also accepts clients that present no certificate.
};

class HttpStub {
  public:
    using Handler = std::function<void(const StubRequest&, StubReply&)>;
    explicit HttpStub(Handler handler, std::optional<StubTls> tls = std::nullopt);
    ~HttpStub();
    HttpStub(const HttpStub&) = delete;
    HttpStub& operator=(const HttpStub&) = delete;

    int port() const;
    std::string url() const;  // "http://127.0.0.1:PORT", with TLS "https://..."
    // Returns the requests in order of arrival.
    std::vector<StubRequest> requests() const;
    // Limits how many requests are recorded, for long tests. Later ones are still answered.
    void rememberAtMost(size_t count);
    int connections() const;
    // Waits for `count` requests. Returns false after 10 seconds.
    bool awaitRequests(size_t count) const;
    // Closes every connection that is open now, as a restarting server does.
    void dropConnections();

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace support
