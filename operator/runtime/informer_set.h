// Owns the informers of a process, and derives from them whether the process is ready and which
// namespaces it serves. An individually watched namespace is served while all of its kinds are
// listed and watched.
//
// add() and the const members are thread-safe. Call the other members from the main thread.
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
    // Makes the informers added so far count towards readiness and served namespaces, and returns
    // them.
    std::vector<Informer*> require();
    void stop();

    // Returns the informers that block readiness because they have not synced, one per line. Once
    // one namespace has synced, other namespaces no longer block it.
    std::string missing() const;
    // Returns the worst state among the informers that watch this namespace individually.
    Informer::State stateOf(const std::string& namespace_) const;
    // See ControllerOptions::reached.
    bool reached(const std::string& scope, const std::string& version) const;
    // Logs an error when a namespace has not been served for `patience`, and a message when it
    // recovers.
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
    std::map<std::string, std::vector<const Informer*>> required_;  // by namespace, with "" for all
    std::map<std::string, Unserved> unserved_;
    std::shared_ptr<void> scrape_;
};

}  // namespace runtime
