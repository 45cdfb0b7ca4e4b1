// The end of a container's log, made fit for a status that more people may read than the log.
//
//   auto lines = plan::logExcerpt(app, terminationMessage);
//   plan::mostTellingLine(lines);   // "OperationalError: connection refused"
//
// The operator cannot read Secrets, so it masks by form: passwords in URLs, the rest of a line after
// a name that suggests a credential or that the spec fills from a Secret, and long random words such
// as the generated passwords. With a whole Secret, in `envFrom` or a volume, any name may be a key.
// Thread safety: pure functions.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

// At most 20 lines of at most 300 bytes, without control characters.
std::vector<std::string> logExcerpt(const api::ScalableApp& app, const std::string& log);

// The same where only the pod is at hand.
std::vector<std::string> logExcerptOfPod(const base::Json& pod, const std::string& log);

// The last line that reports an error, or else the last line. Empty if there are no lines.
std::string mostTellingLine(const std::vector<std::string>& lines);

}  // namespace plan
