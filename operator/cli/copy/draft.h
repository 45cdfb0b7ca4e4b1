// The manifest of a copy, derived from the spec of its source.
//
//   auto draft = cli::copying::draftOf({.object = object, .app = app}, flags, now);
//   draft->manifest;    // valid
//   draft->leftOut;     // "jobs: --with jobs"
//
// Thread safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/clock.h"
#include "base/json.h"
#include "cli/copy/flags.h"

namespace cli::copying {

inline constexpr const char* kSourceAnnotation = "scalableapp.dev/copy-of";  // NAMESPACE/NAME

struct Source {
    base::Json object;
    api::ScalableApp app;
    int64_t volumeGiB = 0;  // of its database, which may have grown by itself; 0: not known
};

struct Draft {
    base::Json manifest = {};
    std::vector<std::string> leftOut = {};  // each with the way to ask for it
    std::vector<std::string> notes = {};
    std::string riskToSource = {};  // one of the notes
    // That its pods need and the operator does not create.
    std::set<std::string> secrets = {};
    std::set<std::string> configMaps = {};

    void leaveOut(const std::string& what);
    void note(const std::string& what);
};

std::string namespaceOfCopy(const api::ScalableApp& source, const Flags& flags);

// The `database` of a restore to --time. Error: the source has no such backup.
base::Result<base::Json> restoredDatabase(const Source& source, const Flags& flags);

base::Result<Draft> draftOf(const Source& source, const Flags& flags, base::WallTime now);

}  // namespace cli::copying
