// Finds the source's addresses in a text, and replaces them with those of a copy or a restored
// application.
//
//   const cli::Addresses addresses(source, {"pr-12", "prod", ""}, {"shop", "shop-pg-rw"});
//   addresses.rewritten("http://shop/api");            // "http://pr-12/api"
//   addresses.rewritten("shop.production", "MODULE");  // unchanged
//
// A Service's name may also name a module, a user or a queue, so it is replaced only where it is
// written as an address. Thread safety: pure functions.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "api/scalable_app.h"

namespace cli {

struct NewAddress {
    std::string name;
    std::string namespace_;
    std::string host;  // in place of the public host names; empty: they stay
};

class Addresses {
  public:
    // `services`: those of the source. Without any, only its public host names are replaced.
    Addresses(const api::ScalableApp& source, NewAddress target,
              std::set<std::string> services = {});

    // `variable`: the name of the variable that has this value, if any.
    std::string rewritten(const std::string& text, const std::string& variable = "") const;

  private:
    std::string ofService(const std::string& name, bool isHost, std::string_view port) const;

    const api::ScalableApp& source_;
    NewAddress target_;
    std::set<std::string> services_;
};

// A literal one in a URL or a connection string.
bool containsPassword(const std::string& text);

}  // namespace cli
