// Masks credentials in the last lines of a container's log, so that the lines can go into a status.
// More people may read the status than the log.
//
// The operator cannot read Secrets, so it masks by pattern: passwords in URLs, long random words,
// and the text after `NAME=` or `NAME:` if NAME suggests a credential or is a variable from a
// Secret. If a pod gets a whole Secret, in `envFrom` or a volume, the Secret's keys are unknown, so
// the text after almost every NAME is masked.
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
