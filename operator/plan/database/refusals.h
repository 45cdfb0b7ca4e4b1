// Reads why members do not start. A termination message has no fields, and running members keep
// their bundle across operator upgrades, so the facts follow fixed markers (contract.h).
#pragma once

#include <cstdint>
#include <string>

#include "plan/database/contract.h"
#include "plan/stateful/member_set.h"

namespace plan {

// Except for `architecture`, only the members with the current template count.
struct StartRefusals {
    std::string initdb = {};      // why initdb failed
    std::string restore = {};     // why the restore failed, with the member's advice
    std::string lackOfRoom = {};  // `restore` without the advice, if `neededGiB` is set
    int64_t neededGiB = 0;        // the volume size that a restore needs after it did not fit
    // The major version of a PVC or backup that does not fit the image; 0 if any member is ready.
    int64_t major = 0;
    bool architecture = false;  // a member refuses the CPU architecture of its node
};

StartRefusals startRefusalsOf(const SetView& view);

// Returns the major version of the primary region if a member without data refuses to copy that
// version, and otherwise 0.
int64_t refusedMajorOf(const contract::RegionTag& region);

}  // namespace plan
