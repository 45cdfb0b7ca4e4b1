// What `kubectl scalableapp advise` says: the steps that are due, most urgent first, each with its
// evidence, its cost and a change that the API accepts.
//
//   auto advice = advice::adviceFor(status, load);   // Error: the ScalableApp is not valid
//   std::cout << advice::text(*advice);
//
// Thread safety: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/advice/checks.h"
#include "cli/load/statements.h"
#include "cli/status/status_reader.h"

namespace cli::advice {

// Pods and their requests, with every autoscaler at its maximum.
struct Footprint {
    int64_t pods = 0;
    double cpu = 0;
    double memory = 0;
};

struct Step {
    Check check;
    base::Json patch = base::Json::array();  // RFC 6902; empty if the manifest does not change
    std::vector<std::string> fields = {};    // "web.replicas: 4"
    Footprint cost = {};
    std::string refusal = {};  // why the operator would not accept the change
};

struct Advice {
    AppView view;
    std::vector<Step> due = {};
    std::vector<Step> suggestions = {};  // precautions that are not due
    std::vector<Check> others = {};
    bool tooLittleTraffic = false;
    std::map<std::string, std::string> notMeasured = {};
    load::Statements statements = {};
};

base::Result<Advice> adviceFor(const AppStatus& status, const load::Load& load,
                               load::Statements statements = {});

std::string text(const Advice& advice);
base::Json json(const Advice& advice);

}  // namespace cli::advice
