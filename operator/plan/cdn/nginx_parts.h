// The words that the parts of an edge's configuration share.
//
//   std::string text = nginx::upstream("a", nginx::member("a")) + nginx::inner("a", rules);
//
// Thread safety: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "plan/cdn/nginx.h"

namespace plan::nginx {

std::string number(int64_t value);
std::string lower(std::string text);

// The unix socket of one of this nginx's own servers.
std::string socketOf(const std::string& name);
// Two upstreams, one for each `$edge_lane` (maps.conf).
std::string upstream(const std::string& name, const std::string& servers);
std::string member(const std::string& name, const char* more = "");
// A server on the socket of that name: its beginning, and a whole one with one location.
std::string serverOn(const std::string& name);
std::string inner(const std::string& name, const std::string& body);

// Goes on in a named location if the condition holds. The status serves only to get there.
std::string divert(const std::string& condition, int status, const std::string& location);

// Counts the request where `condition` names a variable that is set; empty: always.
std::string tally(const char* name, const char* condition);
// How long the response to a visitor's own request may take to begin, or pause.
int64_t passedSeconds(const NginxModel& model);
// Who asked, for whom is asked.
std::string forwarded(const NginxModel& model);
// Hands a request and its answer on as they are, and keeps nothing.
std::string passed(const NginxModel& model, const std::string& upstream = "origins-0");
// The part of those rules that does not depend on the next hop.
std::string passRules(const NginxModel& model, bool interceptsErrors = false);
// The public server's location @whole passes a request on uncached, and this rule leads there.
inline constexpr const char* kPassWhole = "            return 461;\n";
std::string wholeLocations(const NginxModel& model);

// With `requestLogs`, else empty. nginx inherits no directive into a block that has one of the same
// name, so each goes where the others of its name are.
std::string requestLogFormat(const NginxModel& model);
std::string requestLog(const NginxModel& model);       // beside access_log and proxy_hide_header
std::string requestIdHeader(const NginxModel& model);  // beside add_header

// The cache's maps and inner servers.
std::string cacheServers(const NginxModel& model);
// What all rules share in the public server.
std::string cacheLocations(const NginxModel& model);
std::string ruleLocation(const api::CdnPath& path, const std::string& index);

// The way to the origins, from the one of this index on, and to one of them.
std::string stepOf(const std::vector<api::CdnOrigin>& origins, size_t index);
std::string originServer(const NginxModel& model, const api::CdnOrigin& origin);

// For requests on behalf of no single visitor, which the load balancer keeps from a canary.
std::string sharedRequestMark(const NginxModel& model);

// With `marksPriority`, else empty (common/edge_priority.h).
std::string priorityMark(const NginxModel& model, const std::string& value);

}  // namespace plan::nginx
