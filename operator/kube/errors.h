// Errors of API server calls, classified by how the caller can react.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"

namespace kube {

enum class ErrorKind {
    // Errors that the server returned (metav1.Status reasons).
    BadRequest,
    Unauthorized,
    Forbidden,
    NotFound,
    AlreadyExists,
    Conflict,  // also returned when a write names the UID of a replaced object
    Expired,   // 410: the resourceVersion or continue token is too old
    Invalid,   // validation failed; `causes` lists the fields if the server names them
    TooManyRequests,
    ServerError,
    OtherStatus,
    // Errors without a response from the server.
    Unreachable,  // DNS, connect or TLS failed, or the connection broke
    Timeout,
    Cancelled,
    // Errors that the client detects itself.
    NotLeader,  // a write was not sent, because this process is not the leader
    Malformed,  // the response is not a valid Kubernetes object
};

struct FieldCause {
    std::string field;
    std::string message;
};

struct ApiError {
    ErrorKind kind = ErrorKind::OtherStatus;
    int httpStatus = 0;    // 0 if there was no response
    std::string reason{};  // the server's CamelCase reason, when it gave one
    std::string message{};
    std::vector<FieldCause> causes{};
    std::optional<std::chrono::seconds> retryAfter{};

    bool is(ErrorKind wanted) const { return kind == wanted; }
    // Returns whether retrying the same call may succeed without any other change.
    bool transient() const;
    // Returns a one-line message such as "403 Forbidden: ...".
    std::string str() const;
};

ApiError malformed(std::string message);

template <class T>
using ApiResult = base::Result<T, ApiError>;

// Converts a non-2xx response to an error, using its metav1.Status body if it has one.
// `retryAfterHeader` is empty if the response has no Retry-After header.
ApiError errorFromStatus(int httpStatus, const std::string& body,
                         const std::string& retryAfterHeader = "");

}  // namespace kube
