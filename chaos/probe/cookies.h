// The cookies of one visitor. All requests go to one site over HTTP inside the cluster, so Domain,
// Path and Secure are ignored.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"

namespace chaos::probe {

class CookieJar {
  public:
    // Stores or removes a cookie, given the value of a Set-Cookie header.
    void set(std::string_view header, base::WallTime now);
    std::optional<std::string> valueOf(const std::string& name) const;
    // Returns the value for a Cookie header, or "" if there are no cookies.
    std::string header() const;

  private:
    std::map<std::string, std::string> cookies_;
};

}  // namespace chaos::probe
