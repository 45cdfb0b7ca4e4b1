// The output of `kubectl scalableapp advise`: the scaling steps that are due, most urgent first.
// Each step has its evidence, its cost and a spec change that the API accepts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/advice/checks.h"
#include "cli/load/statements.h"
#include "cli/status/status_reader.h"

namespace cli::advice {

// The number of pods and their resource requests, with every autoscaler at its maximum.
struct Footprint {
    int64_t pods = 0;
    double cpu = 0;
    double memory = 0;
};

struct Step {
    Check check;
    base::Json patch = base::Json::array();  // a JSON patch; empty if the manifest does not change
    std::vector<std::string> fields = {};    // the changed fields, such as "web.replicas: 4"
    Footprint cost = {};
    std::string refusal = {};  // why the operator would not accept the change
};

struct Advice {
    AppView view;
    std::vector<Step> due = {};
    std::vector<Step> suggestions = {};  // precautions that are suggested but not yet due
    std::vector<Check> others = {};
    bool tooLittleTraffic = false;
    std::map<std::string, std::string> notMeasured = {};
    load::Statements statements = {};
};

// Builds the advice from the measurements. Fails if the ScalableApp is not valid.
base::Result<Advice> adviceFor(const AppSnapshot& snapshot, const load::Load& load,
                               load::Statements statements = {});

std::string text(const Advice& advice);
base::Json json(const Advice& advice);

}  // namespace cli::advice
