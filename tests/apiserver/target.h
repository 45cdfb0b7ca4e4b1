// The parsed URL of a request to the in-memory API server, and helpers that build responses.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/json.h"
#include "kube/resource.h"
#include "kube/transport.h"

namespace test {

struct Target {
    std::string collection;  // "group/version/plural"
    std::string apiVersion;
    std::string plural;
    kube::ObjectKey key;
    std::string subresource;
    std::map<std::string, std::string> query;
    bool valid = false;

    // Parses a percent-encoded path and query, as in kube::HttpRequest.
    explicit Target(const std::string& target);
    // Returns a query parameter, or an empty string if it is absent.
    std::string option(const std::string& name) const;
    // Whether the object matches the request's namespace, label selector and field selector.
    bool selects(const base::Json& object) const;
    // Returns the resource's name as error messages show it, such as "deployments.apps".
    std::string resource() const;
};

std::vector<std::string> split(const std::string& text, char by);
// Whether the text is a valid resourceVersion: digits only, and not too long.
bool isVersion(const std::string& text);
kube::ObjectKey keyOf(const base::Json& object);
std::string collectionOf(const kube::ResourceType& type);

kube::HttpResponse okResponse(const base::Json& body, int status = 200);
kube::HttpResponse refusal(int status, const std::string& reason, const std::string& message);
struct Cause {
    std::string field;
    std::string message;
    std::string reason;
};
kube::HttpResponse refusal(int status, const std::string& reason, const std::string& message,
                           const std::vector<Cause>& causes);
kube::HttpResponse notFound(const Target& target);

}  // namespace test
