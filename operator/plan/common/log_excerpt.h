// Masks credentials in the end of a container's log, so that it can go into a status, which more
// people may read than the log.
//
// The operator cannot read Secrets, so it masks by pattern: passwords in URLs, long random words,
// and the rest of a line after a name that suggests a credential or that the spec fills from a
// Secret. If a pod gets a whole Secret, in `envFrom` or a volume, any name may be a key.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"

namespace plan {

// Returns at most 20 masked lines of at most 300 bytes, without control characters.
std::vector<std::string> logExcerpt(const api::ScalableApp& app, const std::string& log);

// Like logExcerpt(), but takes the names of the secret variables from the pod instead of the spec.
std::vector<std::string> logExcerptOfPod(const base::Json& pod, const std::string& log);

// Returns the last line that reports an error, or the last line if none does, or "" without lines.
std::string mostTellingLine(const std::vector<std::string>& lines);

}  // namespace plan
