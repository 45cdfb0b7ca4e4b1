// The pod template, labels and selector of the web tier.
#pragma once

#include <string>
#include <vector>

#include "api/scalable_app.h"
#include "base/json.h"
#include "base/result.h"

namespace plan {

inline constexpr const char* kWebTier = "web";
inline constexpr const char* kWebContainer = "web";
// Services refer to the port by name, because old and new pods may use different numbers.
inline constexpr const char* kWebPort = "http";
inline constexpr const char* kDefaultCpuRequest = "100m";

// Whether the web pods need a CPU request, because the autoscaler measures usage against it.
bool needsCpuRequest(const api::ScalableApp& app);

base::Json webLabels(const api::ScalableApp& app, const std::string& zone);
base::Json webSelector(const api::ScalableApp& app, const std::string& zone);

// Returns the web pods' template for a zone, or for any zone if `zone` is empty. Returns an error
// if `overrides.podTemplatePatch` cannot be applied.
base::Result<base::Json> webTemplate(const api::ScalableApp& app, const std::string& zone);

}  // namespace plan
