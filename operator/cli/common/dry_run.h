// A connection on which nothing can be changed: whatever would change something is sent as a dry
// run, which the API server checks in full, admission included, and does not keep.
//
//   kube::Client client(std::make_shared<cli::DryRun>(kube::makeTransport(config)), options);
//   auto answer = client.apply(kDeployments, intent, {});   // an error: it would be refused
//
// Thread safety and blocking: as of the connection below.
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
