#include "api/copy.h"

namespace api {

void readCopy(Fields&, std::optional<Copy>&) {}
void checkCopy(Fields&, const ScalableApp&) {}

}  // namespace api
