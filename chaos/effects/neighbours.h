// Finds the neighbours of a fault: unrelated pods on the nodes whose power or network it cuts. The
// cut affects every pod on a node, whether or not that pod has opted in to chaos. A run checks for
// neighbours before it predicts the fault's impact, before it records its targets, and just before
// the cut. With spec.safety.allowSharedNodes, the run goes ahead despite neighbours.
//
// These pods are not neighbours: those of the experiment's application and run, finished pods, and
// pods that every node has (DaemonSets and static pods). Other applications are neighbours even if
// they have opted in, because they did so only for their own experiments.
//
// Control plane nodes are never targeted. The node of this process is targeted only if another
// chaos controller is ready on an unaffected node, because that controller must revert the fault.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/effects/effect.h"

namespace chaos::effects {

// The reason not to inject a fault. `reason` is a CamelCase word that is part of the API, and
// `message` names the field and the remedy.
struct Objection {
    const char* reason;
    std::string message;
};

// Whether the effect disrupts every pod on a node.
bool takesNode(const run::Effect& effect);
// Whether the pods on the effect's node have been listed, or the API server has refused the list.
bool known(const run::Effect& effect, const run::Seen& seen);

// Returns the unrelated pods on the affected nodes as sorted "namespace/name" strings. Nodes whose
// pods have not been listed yet are skipped.
std::vector<std::string> neighbours(const std::vector<run::Effect>& effects, const Scene& scene);
std::optional<Objection> objection(const std::vector<run::Effect>& effects, const Scene& scene);

// Formats the first few names for a message, such as "a/b, a/c, d/e and 4 more".
std::string firstOf(const std::vector<std::string>& names);

}  // namespace chaos::effects
