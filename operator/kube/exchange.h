// Hands an HTTP response from the HTTP library's threads to the thread that called the transport.
//
//   library:  exchange->setHead({200}); exchange->push(bytes, resume); exchange->finish({});
//   caller:   return readLines(*exchange, timeout, onLine, stop);
//
// The library's side never blocks. A push into a full buffer is accepted, but the library must then
// stop reading from the socket until `resume` is called. Thread-safe. next() and awaitFinish()
// block.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>

#include "kube/answer.h"

namespace kube {

class Exchange final : public AnswerSource {
  public:
    enum class Push { Taken, Full, Refused };
    static constexpr size_t kBuffer = 64U << 10U;  // the most bytes to read ahead of the caller

    // The HTTP library calls these functions.
    void setHead(ResponseHead head);
    // Buffers body bytes. Returns Full if they were accepted but the next push must wait for
    // `resume`, and Refused if the caller has closed the exchange.
    Push push(std::string_view bytes, std::function<void()> resume);
    void finish(std::optional<ApiError> error);

    // The thread that sent the request calls these functions.
    Wake next(std::string& bytes, std::chrono::steady_clock::time_point until,
              const std::stop_token& stop, size_t enough) override;
    const std::optional<ResponseHead>& head() const override { return head_; }
    const std::optional<ApiError>& error() const override { return error_; }
    // Returns true if no part of the response has arrived yet.
    bool silent();
    // Rejects further bytes, and resumes the HTTP library if it is waiting for buffer space.
    void close();
    // Waits until the HTTP library calls finish(). Returns false if `patience` expires first.
    bool awaitFinish(std::chrono::milliseconds patience);

  private:
    bool readable() const;
    void wake(std::unique_lock<std::mutex>& lock);

    std::mutex mutex_;
    // A plain condition_variable, because condition_variable_any takes an extra lock in notify,
    // which would delay the woken thread.
    std::condition_variable changed_;
    std::optional<ResponseHead> head_;
    std::string buffer_;
    size_t enough_ = 1;  // the number of buffered bytes that next() waits for
    std::function<void()> resume_;
    std::optional<ApiError> error_;
    bool finished_ = false;
    bool closed_ = false;
};

}  // namespace kube
