#include "cli/copy/verbs.h"

namespace cli {

void declareCopy(CLI::App&, CommandLine&) {}

}  // namespace cli
