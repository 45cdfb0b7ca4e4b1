// Takes an existing copy from its empty database to Ready: streams the data, waits for the mask, and
// measures the migration. The operator enforces the order (plan/common/copy_gate.h). Calls block the
// main thread until the step ends, --timeout passes, or the user interrupts.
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
    // Adds the verdict to the report, and prints the warnings of a copy that runs without isolation.
    void reportIsolation();
    // Lets the operator release the data, which it would otherwise do only when the hold expires.
    base::Status liftHold();

    // Whether the application's pods may use the data.
    bool isReleased() const { return released_; }

  private:
    // Waits until `done` returns true. With `hasDeadline`, the limit is `progressDeadlineSeconds`.
    base::Status await(const std::function<bool()>& done, bool hasDeadline);
    base::Status refresh();
    bool isAt(api::CopyStep step) const { return seen_.copy->step == step; }
    // Returns a condition without a type if the copy has none of this type.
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
    bool holds_;  // keeps the operator from starting the migration
    base::SteadyTime nextHold_;
    bool released_ = false;
};

}  // namespace cli::copying
