// The informers of one process, and what follows from them together: whether the process is ready,
// and which namespaces it serves.
//
// A namespace that is watched by name is served while all of its kinds are listed and watched.
// Thread safety: add and the const members from any thread; the rest from the main thread.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/clock.h"
#include "runtime/informer.h"
#include "runtime/metrics.h"

namespace runtime {

class InformerSet {
  public:
    explicit InformerSet(Metrics& metrics);

    Informer& add(std::unique_ptr<Informer> informer);
    // Those that were added so far decide readiness and what is served. Returns them.
    std::vector<Informer*> require();
    void stop();

    // The kinds without a first list, one a line. A namespace that is complete waits for no other.
    std::string missing() const;
    // The worst among the kinds that are watched in this namespace by name.
    Informer::State stateOf(const std::string& namespace_) const;
    // See ControllerOptions::reached.
    bool reached(const std::string& scope, const std::string& version) const;
    // Logs each namespace once it has not been served for `patience`, and when it is again.
    void logUnserved(base::SteadyTime now, std::chrono::milliseconds patience);

  private:
    struct Unserved {
        base::SteadyTime since;
        bool logged = false;
    };

    std::map<std::string, Informer::State> states() const;

    Metrics& metrics_;
    mutable std::mutex mutex_;
    std::vector<std::unique_ptr<Informer>> informers_;
    std::map<std::string, std::vector<const Informer*>> required_;  // by namespace; "": all
    std::map<std::string, Unserved> unserved_;
    std::shared_ptr<void> scrape_;
};

}  // namespace runtime
