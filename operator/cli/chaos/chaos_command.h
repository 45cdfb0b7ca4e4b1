// `kubectl scalableapp chaos run|list|watch|report|accept|abort`. The exit code is 0 on success, 2
// for wrong usage or an unreadable file, and 1 if a request fails or if `run` or `watch` sees a
// verdict other than Resilient.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct ChaosFlags {
    std::string file;
    std::string name;
    std::string experiment;       // `report` covers all runs of this experiment
    std::string scheduleName;     // `report` covers the history of this schedule
    std::string format = "text";  // for `report`: text, json, yaml, html or junit
    std::string why = "by hand";
    bool all = false;
    bool schedule = false;  // for `accept`: `name` refers to a ChaosSchedule
    bool noWait = false;
};

int chaosRun(const Globals& globals, const ChaosFlags& flags);
int chaosList(const Globals& globals, const ChaosFlags& flags);
int chaosWatch(const Globals& globals, const ChaosFlags& flags);
int chaosReport(const Globals& globals, const ChaosFlags& flags);
int chaosAccept(const Globals& globals, const ChaosFlags& flags);
int chaosAbort(const Globals& globals, const ChaosFlags& flags);

}  // namespace cli
