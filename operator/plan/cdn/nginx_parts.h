// The building blocks that the parts of an edge's nginx configuration share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

std::string number(int64_t value);

// Returns the Unix socket of an inner server, which is a server in the same nginx.
std::string socketOf(const std::string& name);
// Returns two upstream blocks, one for each value of `$edge_lane` (maps.conf).
std::string upstream(const std::string& name, const std::string& servers);
std::string member(const std::string& name, const char* more = "");
// serverOn() returns the opening of a server block on the named socket. inner() returns a whole
// server block with one location.
std::string serverOn(const std::string& name);
std::string inner(const std::string& name, const std::string& body);

// Returns directives that jump to a named location if `condition` holds. `status` only triggers the
// jump.
std::string divert(const std::string& condition, int status, const std::string& location);

// Returns a directive that counts the request if the variable `condition` is set, or always if
// `condition` is empty.
std::string tally(const char* name, const char* condition);
// Returns how long the response to an uncached request may take to begin, or may pause.
int64_t passedSeconds(const NginxModel& model);
// Returns the directives that forward the visitor's details and the request id to the next hop.
std::string forwarded(const NginxModel& model);
// Returns the directives that proxy a request and its response without caching.
std::string passed(const NginxModel& model, const std::string& upstream = "origins-0");
// Returns the part of passed() that does not depend on the next hop.
std::string passRules(const NginxModel& model, bool interceptsErrors = false);
// The directive that jumps to the public server's location @whole, which proxies without caching.
inline constexpr const char* kPassWhole = "            return 461;\n";
std::string wholeLocations(const NginxModel& model);

// The directives of the request log, which are empty without `requestLogs`. nginx inherits no
// directive into a block that has one of the same name, so place each beside the others of its
// name.
std::string requestLogFormat(const NginxModel& model);
std::string requestLog(const NginxModel& model);  // goes beside access_log and proxy_hide_header
std::string requestIdHeader(const NginxModel& model);  // goes beside add_header

// Returns the cache's maps and inner servers.
std::string cacheServers(const NginxModel& model);
// Returns the directives and locations in the public server that all cache rules share.
std::string cacheLocations(const NginxModel& model);
std::string ruleLocation(const api::CdnPath& path, const std::string& index);

// stepOf() returns the upstream for the origin at `index`, with the later origins as its backup.
// originServer() returns the inner server that connects to one origin.
std::string stepOf(const std::vector<api::CdnOrigin>& origins, size_t index);
std::string originServer(const NginxModel& model, const api::CdnOrigin& origin);

// Returns the header that marks a request for the shared cache, which the load balancer never sends
// to a canary.
std::string sharedRequestMark(const NginxModel& model);

// Returns the priority header (common/edge_priority.h), or an empty string without `marksPriority`.
std::string priorityMark(const NginxModel& model, const std::string& value);

}  // namespace plan::nginx
