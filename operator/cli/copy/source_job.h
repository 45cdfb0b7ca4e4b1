// The Job that restores a backup of the source application, so that the plugin can stream the data
// into a copy. It uses the pod template of the CronJob that tests the source's backups (the
// "rehearsal"), but runs operator/patroni/copies/source.py. Calls block on the API server.
#pragma once

#include <string>

#include "base/clock.h"
#include "base/json.h"
#include "cli/common/target.h"

namespace cli::copying {

// Returns the Job's manifest. `database` is the result of restoredDatabase().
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
    // Waits until the backup is restored, and returns the pod's name.
    base::Result<std::string> awaitPod() const;
    void remove();

  private:
    const Target& source_;
    kube::ObjectKey key_;
    std::string uid_;
    base::SteadyTime deadline_;  // when the Job times out and deletes its pod
};

}  // namespace cli::copying
