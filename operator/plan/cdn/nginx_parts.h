// The building blocks that the parts of an edge's nginx configuration share.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

std::string number(int64_t value);

// Returns the Unix socket of a server block to which nginx proxies its own requests.
std::string socketOf(const std::string& name);
// Returns the upstream blocks NAME and NAME.b. Each internal server listens on two Unix sockets,
// because one socket's backlog would be too small. `$edge_lane` (maps.conf) picks the upstream.
std::string upstream(const std::string& name, const std::string& servers);
std::string member(const std::string& name, const char* more = "");
// serverOn() returns the opening of a server block on the named socket. inner() returns a whole
// server block with one location.
std::string serverOn(const std::string& name);
std::string inner(const std::string& name, const std::string& body);

// Returns directives that jump to a named location if `condition` holds. They do so by returning
// `status` and catching it with error_page, so the client never sees that status.
std::string divert(const std::string& condition, int status, const std::string& location);

// Returns a directive that adds the request to the counter `name` if the nginx variable `condition`
// is set, or always if `condition` is empty.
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

// These three return the directives for request logging, or "" without `requestLogs`. In nginx, a
// block that has its own add_header, access_log or proxy_hide_header no longer inherits that
// directive from the enclosing block. Such a block must repeat the logging directives.
std::string requestLogFormat(const NginxModel& model);
std::string requestLog(const NginxModel& model);  // for blocks with access_log or proxy_hide_header
std::string requestIdHeader(const NginxModel& model);  // for blocks with add_header

// Returns the cache's nginx maps, and the internal server blocks that fetch for the cache.
std::string cacheServers(const NginxModel& model);
// Returns the directives and locations that all cache rules share in the visitors' server block.
std::string cacheLocations(const NginxModel& model);
std::string ruleLocation(const api::CdnPath& path, const std::string& index);

// stepOf() returns the upstream for the origin at `index`, which falls back to the later origins.
// originServer() returns the internal server block that connects to one origin.
std::string stepOf(const std::vector<api::CdnOrigin>& origins, size_t index);
std::string originServer(const NginxModel& model, const api::CdnOrigin& origin);

// Returns the directive that flags a request whose response will be cached for all visitors. The
// load balancer never sends such a request to a canary.
std::string sharedRequestMark(const NginxModel& model);

// Returns the directive that sets the header for urgent requests (common/edge_priority.h), or an
// empty string if `model.marksPriority` is false.
std::string priorityMark(const NginxModel& model, const std::string& value);

}  // namespace plan::nginx
