// Replaces an application's addresses in a text with those of its copy or restored application. A
// Service's name may also name a module, a user or a queue, so it is replaced only where it is
// written as an address.
//
//   const cli::Addresses addresses(source, {"pr-12", "prod", ""}, {"shop", "shop-pg-rw"});
//   addresses.rewritten("http://shop/api");            // "http://pr-12/api"
//   addresses.rewritten("shop.production", "MODULE");  // unchanged
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "api/scalable_app.h"

namespace cli {

struct NewAddress {
    std::string name;
    std::string namespace_;
    std::string host;  // replaces the public host names; if empty, they are kept
};

class Addresses {
  public:
    // `services` are the source's Service names. If empty, only public host names are replaced.
    Addresses(const api::ScalableApp& source, NewAddress target,
              std::set<std::string> services = {});

    // Returns `text` with the new addresses. `variable` is its environment variable's name, if any.
    std::string rewritten(const std::string& text, const std::string& variable = "") const;

  private:
    std::string ofService(const std::string& name, bool isHost, std::string_view port) const;

    const api::ScalableApp& source_;
    NewAddress target_;
    std::set<std::string> services_;
};

// Whether a URL or a connection string in the text contains a literal password.
bool containsPassword(const std::string& text);

}  // namespace cli
