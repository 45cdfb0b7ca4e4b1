// Reads an application's pods for a ChaosRun, which may poll them four times a second.
//
// Each read normally lists the pods. In the phases Observing and Verifying, a large application is
// listed once and then followed with successive watches of one second each. A watch that does not
// end on time may be stuck and hide changes, so the reader then lists the pods again. Calls block,
// and can be concurrent for different runs.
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
    topology::Pod pod;  // the parsed object, without its zone
};

class PodReader {
  public:
    PodReader(kube::Client& client, const base::Clock& clock) : client_(client), clock_(clock) {}

    kube::ApiResult<std::vector<ReadPod>> read(const run::Run& run, const std::stop_token& stop);

    // Drops the run's watch, so that the next read lists the pods. Returns false if there was none.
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
