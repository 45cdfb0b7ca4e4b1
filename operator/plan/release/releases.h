// Which release serves, which is the candidate, and what holds it. It is computed once in a plan.
//
//   const plan::Releases releases(app, observed);
//   tier.intents(releases.plannedBy(tier), observed);
//
// Without a hold both are the spec, and storing it as the serving release is the promotion.
// Thread safety: immutable. It refers to `observed`, which must outlive it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "plan/tier.h"

namespace plan {

// `EarlierBackups` holds only a first release, which neither the store nor the status lists yet.
enum class HeldBy { Nothing, EarlierBackups, Migration, RefusedTier, Canary, Recreate };

// As in `heldBy` of the status.
const char* nameOf(HeldBy holder);

// Empty for `Nothing`, `EarlierBackups` and `RefusedTier`.
std::string_view tierThatHolds(HeldBy holder);

class Releases {
  public:
    Releases(const api::ScalableApp& spec, const Observed& observed);
    // The applications point to each other.
    Releases(const Releases&) = delete;
    Releases& operator=(const Releases&) = delete;

    // Until it is rolled out, this includes the data tiers and workers that it drops (outgoing.h).
    const api::ScalableApp& serving() const {
        return withDropped_ ? *withDropped_ : candidate_.serving();
    }
    const api::ScalableApp& candidate() const { return candidate_; }
    HeldBy heldBy() const { return heldBy_; }

    const api::ScalableApp& plannedBy(const Tier& tier) const;

    bool keepsDroppedParts() const { return withDropped_.has_value(); }
    // What they wait for, to follow "until".
    const std::string& awaitedRollout() const { return awaitedRollout_; }

    // Their objects stay unchanged, with the image and the environment of their own release.
    std::vector<const base::Json*> droppedWorkers() const;

    // The candidate is held, and no other release can be planned in its place (unrecorded.h).
    bool lacksServingRelease() const { return heldBy_ != HeldBy::Nothing && !recorded_; }

    // The object of stored.h. Empty before the first web Deployment.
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
    HeldBy heldBy_;
    std::string servingText_;  // as in the store
    std::string outgoingText_;
    std::string awaitedRollout_;
    std::optional<api::ScalableApp> withDropped_;
    // The rest is used only during a hold.
    api::ScalableApp serving_;
    api::ScalableApp bound_;
    std::optional<api::ScalableApp> recorded_;
};

}  // namespace plan
