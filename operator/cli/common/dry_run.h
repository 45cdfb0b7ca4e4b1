// A transport that sends every write as a server-side dry run. The API server validates the request
// in full, including admission, and stores nothing.
#pragma once

#include <memory>
#include <utility>

#include "kube/transport.h"

namespace cli {

class DryRun : public kube::Transport {
  public:
    explicit DryRun(std::shared_ptr<kube::Transport> below) : below_(std::move(below)) {}

    kube::ApiResult<kube::HttpResponse> send(const kube::HttpRequest& request,
                                             std::stop_token stop) override;
    kube::ApiResult<void> stream(const kube::HttpRequest& request, const LineHandler& onLine,
                                 std::stop_token stop) override;

  private:
    std::shared_ptr<kube::Transport> below_;
};

}  // namespace cli
