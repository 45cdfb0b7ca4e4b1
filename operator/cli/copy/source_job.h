// The Job that restores a backup in the source's namespace, for the plugin to read. It is the
// source's rehearsal with another program (operator/patroni/copies/source.py).
//
//   cli::copying::SourceJob job(target);
//   auto started = job.start(restoredDatabase, timeoutSeconds);
//   auto pod = job.awaitPod();
//
// Thread safety: the main thread. Blocking: requests to the API server.
#pragma once

#include <string>

#include "base/clock.h"
#include "base/json.h"
#include "cli/common/target.h"

namespace cli::copying {

// `database`: see restoredDatabase().
base::Result<base::Json> sourceJobOf(const api::ScalableApp& source, const base::Json& rehearsal,
                                     const base::Json& database, int64_t timeoutSeconds);

// The destructor deletes the Job, and with it the restored data.
class SourceJob {
  public:
    explicit SourceJob(const Target& source) : source_(source) {}
    // NOLINTNEXTLINE(bugprone-exception-escape): error() is called only after a failure
    ~SourceJob() { remove(); }
    SourceJob(const SourceJob&) = delete;
    SourceJob& operator=(const SourceJob&) = delete;

    base::Status start(const base::Json& database, int64_t timeoutSeconds);
    // Its name, once the backup is restored.
    base::Result<std::string> awaitPod() const;
    void remove();

  private:
    const Target& source_;
    kube::ObjectKey key_;
    std::string uid_;            // empty: there is no Job
    base::SteadyTime deadline_;  // of the Job, which then deletes its pod
};

}  // namespace cli::copying
