// A ScalableApp manifest that is built field by field. It rejects each value that fails validation.
//
//   draft.put("/spec/web/env/-", variable);   // appends to the list
//   draft.note("...");                        // records a setting that the manifest cannot express
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"

namespace cli::adopt {

class Draft {
  public:
    Draft(const std::string& namespace_, const std::string& name, const std::string& image);

    // Sets a field. Returns false and changes nothing if the manifest would become invalid.
    bool put(const std::string& pointer, base::Json value);
    void note(std::string what) { notes_.push_back(std::move(what)); }

    const base::Json& manifest() const { return manifest_; }
    const api::ScalableApp& app() const { return app_; }
    const std::vector<std::string>& notes() const { return notes_; }
    // The validation error for the constructor's arguments. Empty if they are valid.
    const std::string& problem() const { return problem_; }

  private:
    base::Json manifest_;
    api::ScalableApp app_;
    std::vector<std::string> notes_;
    std::string problem_;
};

}  // namespace cli::adopt
