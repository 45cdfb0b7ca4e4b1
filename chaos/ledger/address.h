// Resolves a host name every second in the background. The last good result stays in use, so new
// connections still work during a DNS outage.
//
// all() returns the IP addresses separated by commas, or "" if the name has never resolved. It is
// thread-safe, and only its first call blocks, for at most a second.
#pragma once

#include <memory>
#include <string>

namespace chaos::ledger {

class Address {
  public:
    explicit Address(std::string host);
    ~Address();
    Address(const Address&) = delete;
    Address& operator=(const Address&) = delete;

    std::string all();

  private:
    struct State;
    std::shared_ptr<State> state_;
};

}  // namespace chaos::ledger
