#include "api/uploads.h"

namespace api {

void readUploads(Fields&, std::optional<Uploads>&) {}
void checkUploads(Fields&, const ScalableApp&) {}

}  // namespace api
