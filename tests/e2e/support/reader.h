// Reads objects like `kubectl get -o json`, but through one `kubectl proxy` for the whole process.
// Starting kubectl for each read would cost 0.2 s of CPU time.
//
// Kinds are named as for kubectl, optionally with version and group. Calls block until the API
// server answers. The class is not thread-safe.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/json.h"
#include "e2e/support/process.h"

namespace e2e {

class Reader {
  public:
    struct Answer {
        int status = 0;  // The HTTP status; 0 if there was no response or the kind is unknown.
        base::Json body;
        bool ok() const { return status == 200; }
    };

    // Returns the shared reader, which lives until exit. `kubectl` is the command with its
    // arguments.
    static Reader& ofThisProcess(const std::vector<std::string>& kubectl);
    ~Reader();
    Reader(const Reader&) = delete;
    Reader& operator=(const Reader&) = delete;

    Answer get(const std::string& kind, const std::string& namespace_, const std::string& name);
    Answer list(const std::string& kinds, const std::string& namespace_,
                const std::string& selector);

  private:
    struct Kind {
        std::vector<std::string> names;
        std::string folder;  // "/apis/apps/v1"
        std::string plural;
        bool namespaced = false;
        std::string path(const std::string& namespace_) const;
    };

    explicit Reader(const std::vector<std::string>& kubectl);
    Answer ask(const std::string& path, const std::string& headers = "") const;
    const Kind* find(const std::string& name);
    void discover(const std::string& root);

    std::string socket_;
    std::vector<Kind> kinds_;
    std::unique_ptr<Background> proxy_;
};

}  // namespace e2e
