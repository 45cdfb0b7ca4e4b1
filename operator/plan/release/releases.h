// Decides once in each plan which release serves, which is the candidate, and what holds the candidate.
// Without a hold, both releases are the spec, and storing the spec as the serving release promotes it.
// A `Releases` refers to `observed`, which must outlive it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// Returns the holder's tier, which is empty without a holder and for `RefusedTier`.
std::string_view tierThatHolds(std::optional<api::ReleaseHold> holder);

class Releases {
  public:
    Releases(const api::ScalableApp& spec, const Observed& observed);
    // Not copyable, because the applications in it point to each other.
    Releases(const Releases&) = delete;
    Releases& operator=(const Releases&) = delete;

    // Returns the serving release, with the parts that it drops (outgoing.h) until its rollout ends.
    const api::ScalableApp& serving() const {
        return withDropped_ ? *withDropped_ : candidate_.serving();
    }
    const api::ScalableApp& candidate() const { return candidate_; }
    bool isHeld() const { return awaitsBackups_ || heldBy_; }
    // Returns nothing while earlier backups hold a first release, which neither the store nor the
    // status lists yet.
    std::optional<api::ReleaseHold> heldBy() const { return heldBy_; }

    const api::ScalableApp& plannedBy(const Tier& tier) const;

    bool keepsDroppedParts() const { return withDropped_.has_value(); }
    // Returns what the dropped parts wait for, as text that follows "until".
    const std::string& awaitedRollout() const { return awaitedRollout_; }

    // Returns the objects of the dropped workers, which keep their own release's image and environment.
    std::vector<const base::Json*> droppedWorkers() const;

    // Whether the candidate is held while no other release can be planned in its place (unrecorded.h).
    bool lacksServingRelease() const { return isHeld() && !recorded_; }

    // Returns the object of stored.h, or nothing before the first web Deployment exists.
    std::optional<base::Json> store() const;

  private:
    void findServingRelease(const api::ScalableApp& spec);
    void serve(const api::ScalableApp& spec, api::ScalableApp app);
    void serveRecorded(const api::ScalableApp& spec, const api::ScalableApp& recorded);
    void findOutgoingRelease(const api::ScalableApp& spec);
    bool keepPartsOf(const std::optional<api::ScalableApp>& stored, const api::ScalableApp& spec);
    std::string unfinishedRollout() const;

    const Observed& observed_;
    api::ScalableApp candidate_;
    bool awaitsBackups_;
    std::optional<api::ReleaseHold> heldBy_;
    std::string servingText_;  // as in the store
    std::string outgoingText_;
    std::string awaitedRollout_;
    std::optional<api::ScalableApp> withDropped_;
    // The remaining members are used only during a hold.
    api::ScalableApp serving_;
    api::ScalableApp bound_;
    std::optional<api::ScalableApp> recorded_;
};

}  // namespace plan
