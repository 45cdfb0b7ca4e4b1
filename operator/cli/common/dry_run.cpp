#include "cli/common/dry_run.h"

#include <string>

namespace cli {

kube::ApiResult<kube::HttpResponse> DryRun::send(const kube::HttpRequest& request,
                                                 std::stop_token stop) {
    if (request.method == "GET") {
        return below_->send(request, std::move(stop));
    }
    auto tried = request;
    tried.target += (tried.target.find('?') == std::string::npos ? "?" : "&");
    tried.target += "dryRun=All";
    return below_->send(tried, std::move(stop));
}

kube::ApiResult<void> DryRun::stream(const kube::HttpRequest& request, const LineHandler& onLine,
                                     std::stop_token stop) {
    return below_->stream(request, onLine, std::move(stop));
}

}  // namespace cli
