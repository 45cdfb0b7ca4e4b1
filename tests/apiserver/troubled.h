// The API server in memory, except that some requests hang or are refused.
//
//   auto troubled = std::make_shared<test::Troubled>(server);
//   troubled->begin({.part = "/namespaces/sick/", .writesOnly = true});
//
// Thread safety: all members from any thread.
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
    std::string part{};  // of the target
    bool writesOnly = false;
    int status = 0;  // 0: the request hangs until it is stopped
    std::string message{};
    std::string retryAfter{};
    bool paged =
        false;  // a streamed list is turned down, so that an ordinary one meets the trouble
};

class Troubled final : public kube::Transport {
  public:
    explicit Troubled(std::shared_ptr<ApiServer> server) : server_(std::move(server)) {}

    void begin(Trouble trouble) {
        const std::lock_guard lock(mutex_);
        trouble_ = std::move(trouble);
        met_ = 0;
    }
    // For new requests only.
    void end() {
        const std::lock_guard lock(mutex_);
        trouble_.reset();
    }
    // The number of requests that have met the trouble.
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
            return base::failWith(kube::errorFromStatus(400, "no streamed lists"));
        }
        const auto answer = suffer(*trouble, stop);
        return base::failWith(answer ? kube::errorFromStatus(answer->status, answer->body)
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
        return base::failWith(
            kube::ApiError{.kind = kube::ErrorKind::Cancelled, .message = "stopped"});
    }

    std::shared_ptr<ApiServer> server_;
    std::mutex mutex_;
    std::optional<Trouble> trouble_;
    std::atomic<int> met_ = 0;
};

}  // namespace test
