// Reads ScalableApps from files or standard input. Errors name the file, line, field and remedy.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli {

struct Manifest {
    std::string origin;  // the file and line, such as "shop.yaml:3"
    base::Json object;
    api::ScalableApp app;
};

struct Manifests {
    std::vector<Manifest> apps;
    std::vector<std::string> skipped;  // "FILE:LINE: KIND" for each document of another kind
    std::string kind = api::kKind;     // the kind to read
    std::vector<base::Json> objects;   // the documents of `kind`, unless it is ScalableApp
    std::vector<std::string> errors;
    std::optional<std::string> unreadable;
    std::vector<base::Json> others;  // the documents of other kinds
};

// Reads the documents of `kind`, and lists those of other kinds on stderr. `namespace_` is the
// default for applications that name none, and may be empty.
Manifests readManifests(const std::vector<std::string>& files, const std::string& namespace_,
                        const std::string& kind = api::kKind);

// Like readManifests(), but does not report the documents of other kinds as ignored.
Manifests readEveryDocument(const std::vector<std::string>& files, const std::string& namespace_,
                            const std::string& kind = api::kKind);

// Parses `text` and adds its documents to `manifests`. `name` is the file name for error messages.
void addManifests(Manifests& manifests, const std::string& name, const std::string& text,
                  const std::string& namespace_);

}  // namespace cli
