// Reads an application's pods for a run, which may look at them four times a second.
//
//   auto pods = reader.read(run, stop);
//
// It lists them, except while a run only observes a large application: then it lists them once and
// follows a watch. The server ends that watch every second, which proves that it is not stuck.
// Without that proof the pods are listed again, so a watch cannot hide a change.
// Thread safety: from any thread, for different runs. Blocking: until answered or stopped.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <stop_token>
#include <string>
#include <vector>

#include "base/clock.h"
#include "chaos/model/seen.h"
#include "kube/client.h"

namespace chaos {

inline constexpr size_t kFewestWatchedPods = 100;

struct ReadPod {
    kube::ObjectPtr object;
    topology::Pod pod;  // without its zone
};

class PodReader {
  public:
    PodReader(kube::Client& client, const base::Clock& clock) : client_(client), clock_(clock) {}

    kube::ApiResult<std::vector<ReadPod>> read(const run::Run& run, const std::stop_token& stop);

    // Makes the next read a list. False if the run had no watch.
    bool forget(const run::Run& run);

  private:
    class Watch;

    std::shared_ptr<Watch> watchOf(const run::Run& run);

    kube::Client& client_;
    const base::Clock& clock_;
    std::mutex mutex_;
    std::map<std::string, std::shared_ptr<Watch>> watches_;  // by the UID of the run
};

}  // namespace chaos
