// Faults that a test injects between a client and the in-memory API server.
//
//   server->inject({.kind = Fault::Kind::LoseAnswer, .method = "PATCH", .part = "/deployments/"});
//   server->inject({.kind = Fault::Kind::CutInLine, .part = "/pods", .lines = 2});
//
// A fault affects the next `times` matching requests. Over HTTP it happens on the connection.
// Through kube::Transport the client at once gets the error that a real transport would report.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>

namespace test {

struct Fault {
    enum class Kind {
        Status,      // The request is not applied and gets `status`.
        Drop,        // The connection closes before the request is applied.
        Reset,       // Like Drop, but with a TCP reset.
        Silence,     // The request is neither applied nor answered (half-open connection).
        LoseAnswer,  // The request is applied, and the connection closes before the response.
        Delay,       // The response comes after `delay`. HTTP only.
        // Faults of a watch that occur after `lines` lines:
        CutInLine,    // The connection closes in the middle of the next line.
        ResetStream,  // Like CutInLine, but with a TCP reset.
        Stall,        // No further byte arrives (half-open connection).
        // Faults that last for a whole watch:
        Split,      // Lines arrive in pieces of `bytes` bytes. HTTP only.
        Duplicate,  // Every line arrives twice.
    };
    Kind kind = Kind::Status;
    int times = 1;
    std::string method{};  // Empty matches any method.
    std::string part{};    // A substring that the request's target must contain.
    int status = 500;
    int retryAfterSeconds = -1;  // If negative, no Retry-After header is sent.
    size_t lines = 0;
    size_t bytes = 1;
    std::chrono::milliseconds delay{};

    bool ofStream() const { return kind >= Kind::CutInLine; }
};

}  // namespace test
