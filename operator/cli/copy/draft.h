// Derives the manifest of a copy from the spec of its source.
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
    int64_t volumeGiB = 0;  // the present size of the database's volume; 0: unknown
};

struct Draft {
    base::Json manifest = {};
    std::vector<std::string> leftOut = {};  // as in "jobs: --with jobs"
    std::vector<std::string> notes = {};
    std::string riskToSource = {};  // repeats one of the notes
    // The objects that the copy's pods need and that the operator does not create.
    std::set<std::string> secrets = {};
    std::set<std::string> configMaps = {};

    void leaveOut(const std::string& what);
    void note(const std::string& what);
};

std::string namespaceOfCopy(const api::ScalableApp& source, const Flags& flags);

// Returns the `database` section of a restore to --time, or an error if the source has no such backup.
base::Result<base::Json> restoredDatabase(const Source& source, const Flags& flags);

// Removes each field below `value` that names a Secret, a host or an account, unless another step of
// draftOf() chooses its value for the copy. A new field therefore never leads to the source.
void dropOtherReferences(base::Json& value, const std::string& path, Draft& out);

base::Result<Draft> draftOf(const Source& source, const Flags& flags, base::WallTime now);

}  // namespace cli::copying
