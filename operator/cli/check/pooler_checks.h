// `check APP`: whether an application without a pooler could take one, and whether a pooler
// protects statements.
//
//   for (const cli::Check& check : cli::poolerChecks(globals, named, app)) { ... }
//
// Thread safety: none. Blocking: runs psql in each database member.
#pragma once

#include <vector>

#include "api/scalable_app.h"
#include "cli/check/checks.h"
#include "cli/common/lookup.h"
#include "cli/load/statements.h"

namespace cli {

Check poolingCheck(const load::Statements& statements);

// By the status. Empty without a pooler in `Transaction` mode.
std::vector<Check> statementProtectionChecks(const api::ScalableApp& app);

// Without a pooler, it is empty unless a member is ready.
std::vector<Check> poolerChecks(const Globals& globals, const NamedApp& named,
                                const api::ScalableApp& app);

}  // namespace cli
