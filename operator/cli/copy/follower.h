// Takes a test copy of an application from an empty database to Ready. It streams the data in,
// waits until the data is anonymized, and reports the duration and locks of the schema migration.
// The operator enforces this order (plan/common/copy_gate.h). Calls block until their step ends,
// --timeout passes, or the user interrupts.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "cli/common/target.h"
#include "cli/copy/flags.h"
#include "cli/copy/programs.h"
#include "cli/copy/source_job.h"

namespace cli::copying {

class Follower {
  public:
    // The follower adds its results to `report` (report.h).
    Follower(const Target& copy, const Flags& flags, base::Json& report);

    base::Status load(const Target& source, SourceJob& job);
    base::Status finish();
    // Adds the result of the copy's network isolation test to the report, and prints related
    // warnings.
    void reportIsolation();
    // Removes the PVC annotation that delays the copy's migration, instead of letting it expire.
    base::Status liftHold();

    // Whether the copy has reached the step Released, at which its own pods may use the data.
    bool isReleased() const { return released_; }

  private:
    // Waits until `done` returns true. With `hasDeadline`, the limit is `progressDeadlineSeconds`.
    base::Status await(const std::function<bool()>& done, bool hasDeadline);
    base::Status refresh();
    bool isAt(api::CopyStep step) const { return seen_.copy->step == step; }
    // Returns the copy's status condition of this type, or an empty Condition if there is none.
    api::Condition condition(const std::string& type) const;
    // Annotates the database's PVCs. Fails if there is none, or if one cannot be changed.
    base::Status annotateClaims(const base::Json& annotations);
    void renewHold();
    base::Result<Container> primary() const;
    Words databases() const;
    void reportMask();
    base::Status migrate();
    std::optional<base::Json> podOfJob(const std::string& job) const;
    void showLog(const std::string& job) const;

    const Target& copy_;
    base::Json& report_;
    base::SteadyTime deadline_;
    api::AppStatus seen_;  // the copy's status, as it was last read
    std::string said_;
    bool holds_;  // a PVC annotation delays the migration until the plugin watches its locks
    base::SteadyTime nextHold_;
    bool released_ = false;
};

}  // namespace cli::copying
