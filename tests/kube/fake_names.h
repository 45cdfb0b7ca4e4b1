// Fake DNS names that every library in this process resolves. The lookup of a name without an
// address blocks until answer() or the destructor is called. Thread-safe.
#pragma once

#include <memory>
#include <string>

namespace kube_test {

class FakeName {
  public:
    explicit FakeName(const std::string& name);
    FakeName(const std::string& name, const std::string& address);
    ~FakeName();
    FakeName(const FakeName&) = delete;
    FakeName& operator=(const FakeName&) = delete;

    // Waits for a lookup of the name. Returns false after 10 seconds.
    bool awaitAsked() const;
    // Ends all blocked lookups with "no such name".
    void answer();

    struct State;

  private:
    std::string name_;
    std::shared_ptr<State> state_;
};

}  // namespace kube_test
