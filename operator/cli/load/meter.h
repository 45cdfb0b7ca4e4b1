// Reads one pod's counters every two seconds, through the user's kubectl.
//
// `kubectl port-forward` and `kubectl exec` work where a NetworkPolicy keeps the API server's proxy
// out. Each meter has a thread, because both hang while the pod's node is lost.
//
// Thread safety: any thread. The destructor ends the thread and its kubectl.
#pragma once

#include <mutex>
#include <string>
#include <thread>

#include "cli/common/kubectl.h"
#include "cli/load/history.h"

namespace cli::load {

class Meter {
  public:
    Meter(Kubectl kubectl, std::string pod, Source source, std::chrono::seconds window);

    Summary summary() const;
    // Why the last attempt brought no reading. Empty if it did, or if it is the first and not over.
    std::string problem() const;

  private:
    void run(const std::stop_token& stop);
    void readEndpoint(const std::stop_token& stop);
    void readCommand(const std::stop_token& stop);
    void record(std::string_view text, Values more = {});
    void fail(std::string_view why);

    const Kubectl kubectl_;
    const std::string pod_;
    const Source source_;
    mutable std::mutex mutex_;
    History history_;
    std::string problem_;
    std::jthread thread_;
};

}  // namespace cli::load
