// An HTTP server on loopback. A callback chooses each response by the request's sequence number.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace chaos::fake {

enum class Answer {
    Ok,
    Status500,
    Status404,
    Silence,
    Close,
    OkThenClose,
    Late,  // 200, after 1.2 s
    Long,  // 200, with kLongBody bytes
    Split  // 200, with the headers and the body sent separately
};
inline constexpr size_t kLongBody = 24U << 20U;

class FlakyServer {
  public:
    explicit FlakyServer(std::function<Answer(int64_t)> choose);
    ~FlakyServer();
    FlakyServer(const FlakyServer&) = delete;
    FlakyServer& operator=(const FlakyServer&) = delete;

    uint16_t port() const;
    int64_t connections() const;
    int64_t open() const;  // Returns the number of currently open connections.
    int64_t requests() const;
    // The request line and headers of the latest request.
    std::string lastRequest() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

// A loopback port nobody listens on.
uint16_t closedPort();

}  // namespace chaos::fake
