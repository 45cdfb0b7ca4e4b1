// A transport to the in-memory API server that makes matching requests hang or fail. Thread-safe.
#pragma once

#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <utility>

#include "apiserver/server.h"

namespace test {

struct Trouble {
    std::string part{};  // A substring that the request's target must contain.
    bool writesOnly = false;
    int status = 0;  // If 0, the request hangs until it is cancelled.
    std::string message{};
    std::string retryAfter{};
    bool paged = false;  // Rejects streamed lists, so that the client's paged list gets the fault.
};

class FaultyTransport final : public kube::Transport {
  public:
    explicit FaultyTransport(std::shared_ptr<ApiServer> server) : server_(std::move(server)) {}

    void begin(Trouble trouble) {
        const std::lock_guard lock(mutex_);
        trouble_ = std::move(trouble);
        met_ = 0;
    }
    // Ends the fault for new requests. Requests that already hang stay blocked.
    void end() {
        const std::lock_guard lock(mutex_);
        trouble_.reset();
    }
    // Returns the number of requests that the fault has affected.
    int met() const { return met_; }

    kube::ApiResult<kube::HttpResponse> send(const kube::HttpRequest& request,
                                             std::stop_token stop) override {
        const auto trouble = troubleOf(request);
        return trouble ? suffer(*trouble, stop) : server_->send(request, std::move(stop));
    }

    kube::ApiResult<void> stream(const kube::HttpRequest& request, const LineHandler& onLine,
                                 std::stop_token stop) override {
        const auto trouble = troubleOf(request);
        if (!trouble) {
            return server_->stream(request, onLine, std::move(stop));
        }
        if (trouble->paged) {
            return std::unexpected(kube::errorFromStatus(400, "no streamed lists"));
        }
        const auto answer = suffer(*trouble, stop);
        return std::unexpected(answer ? kube::errorFromStatus(answer->status, answer->body)
                                      : answer.error());
    }

  private:
    std::optional<Trouble> troubleOf(const kube::HttpRequest& request) {
        const std::lock_guard lock(mutex_);
        const bool meets = trouble_ && request.target.find(trouble_->part) != std::string::npos &&
                           !(trouble_->writesOnly && request.method == "GET");
        return meets ? trouble_ : std::nullopt;
    }

    kube::ApiResult<kube::HttpResponse> suffer(const Trouble& trouble,
                                               const std::stop_token& stop) {
        ++met_;
        if (trouble.status != 0) {
            return kube::HttpResponse{.status = trouble.status,
                                      .body = trouble.message,
                                      .retryAfter = trouble.retryAfter};
        }
        std::condition_variable_any never;
        std::unique_lock lock(mutex_);
        never.wait(lock, stop, [] { return false; });
        return std::unexpected(
            kube::ApiError{.kind = kube::ErrorKind::Cancelled, .message = "stopped"});
    }

    std::shared_ptr<ApiServer> server_;
    std::mutex mutex_;
    std::optional<Trouble> trouble_;
    std::atomic<int> met_ = 0;
};

}  // namespace test
