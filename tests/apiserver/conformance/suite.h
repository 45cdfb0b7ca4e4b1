// Conformance cases for an API server. They run against the in-memory server, directly and over
// HTTP, and against a real server. Each case runs in its own namespace.
//
// To add a case, write a function `void name(Subject&)` and list it at the end of its file.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/transport.h"

namespace conformance {

struct Answer {
    int status = 0;
    base::Json body;
    std::string retryAfter;

    std::string text(const char* pointer) const;
    std::string version() const { return text("/metadata/resourceVersion"); }
    std::string uid() const { return text("/metadata/uid"); }
    int64_t generation() const;
};

// A resource kind, with the parts of its URL path.
struct Kind {
    std::string prefix;  // "/api/v1", "/apis/apps/v1"
    std::string plural;
    std::string apiVersion;
    std::string kind;
};
extern const Kind kMaps;
extern const Kind kDeployments;
extern const Kind kServices;
extern const Kind kLeases;
extern const Kind kEvents;
extern const Kind kPods;

class Subject {
  public:
    Subject(std::shared_ptr<kube::Transport> transport, std::string ns)
        : transport_(std::move(transport)), namespace_(std::move(ns)) {}

    const std::string& ns() const { return namespace_; }
    // The timeout of each watch. A remote server needs a longer one.
    int patienceSeconds = 2;
    // Expires all resource versions so far for lists. Empty if the server cannot be compacted.
    std::function<void()> compact{};
    // Returns a kind whose watches reject version 1 as too old. If empty, cases call compact().
    std::function<Kind()> young{};

    std::string path(const Kind& kind, const std::string& name = "",
                     const std::string& query = "") const;
    Answer send(const std::string& method, const std::string& path, const base::Json& body = {},
                const std::string& contentType = "application/json");

    Answer get(const Kind& kind, const std::string& name);
    Answer list(const Kind& kind, const std::string& query = "");
    Answer create(const Kind& kind, const base::Json& object);
    Answer update(const Kind& kind, const base::Json& object, const std::string& manager = "user");
    Answer merge(const Kind& kind, const std::string& name, const base::Json& patch,
                 const std::string& manager = "user");
    Answer apply(const Kind& kind, const base::Json& object, const std::string& manager,
                 bool force = false, const std::string& subresource = "");
    Answer remove(const Kind& kind, const std::string& name, const base::Json& options = {});
    // Returns the events of a watch once `count` have arrived, or the watch has ended or timed out.
    // The only bookmark that counts is the one that ends the initial events.
    std::vector<base::Json> watch(const Kind& kind, const std::string& query, size_t count);

    // Returns the HTTP status with which the server answers a watch request.
    int watchStatus(const Kind& kind, const std::string& query);

    // Builds an object in this namespace.
    base::Json object(const Kind& kind, const std::string& name,
                      const base::Json& more = base::Json::object()) const;
    base::Json map(const std::string& name, const std::string& value,
                   const base::Json& labels = base::Json::object()) const;
    base::Json deployment(const std::string& name) const;
    base::Json service(const std::string& name) const;
    // Builds a pod that no node accepts.
    base::Json pod(const std::string& name, const base::Json& resources) const;
    // Returns the newest resourceVersion of the kind's collection.
    std::string version(const Kind& kind = kMaps);
    // Polls until `check` is true, for at most a minute.
    bool eventually(const std::function<bool()>& check);

  private:
    std::shared_ptr<kube::Transport> transport_;
    std::string namespace_;
};

struct Case {
    const char* name;
    void (*run)(Subject&);
};
std::vector<Case> cases();
// Prints a case as a GoogleTest parameter.
void PrintTo(const Case& one, std::ostream* out);

// Returns the value with sorted keys, so that comparisons ignore the order of fields.
nlohmann::json sorted(const base::Json& value);

// Summarizes a watch event as its type and the object's name, such as "ADDED a".
std::string brief(const base::Json& event);
std::vector<std::string> briefs(const std::vector<base::Json>& events);
// The names of a list's items.
std::vector<std::string> names(const Answer& list);
// Returns the fields that `manager` owns through `operation`, or null if there are none.
base::Json owned(const base::Json& object, const std::string& manager,
                 const std::string& operation = "Apply", const std::string& subresource = "");

// Each function returns the cases of one source file.
std::vector<Case> objectCases();
std::vector<Case> listCases();
std::vector<Case> watchCases();
std::vector<Case> applyCases();
std::vector<Case> deleteCases();

}  // namespace conformance
