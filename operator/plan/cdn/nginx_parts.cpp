#include "plan/cdn/nginx_parts.h"

#include <algorithm>

#include "plan/cdn/embedded.h"
#include "plan/cdn/nginx_admission.h"
#include "plan/common/edge_priority.h"
#include "plan/common/filled.h"
#include "plan/release/candidate.h"

namespace plan::nginx {

std::string number(int64_t value) {
    return std::to_string(value);
}

std::string upstream(const std::string& name, const std::string& servers) {
    std::string second = servers;
    fillIn(second, ".sock", ".b.sock");
    return "    upstream " + name + " {\n" + servers + "    }\n    upstream " + name + ".b {\n" +
           second + "    }\n";
}

std::string socketOf(const std::string& name) {
    return "unix:/tmp/" + name + ".sock";
}

std::string member(const std::string& name, const char* more) {
    return "        server " + socketOf(name) + " max_fails=0" + more + ";\n";
}

std::string serverOn(const std::string& name) {
    return "    server {\n        listen " + socketOf(name) + " backlog=4096;\n        listen " +
           socketOf(name + ".b") + " backlog=4096;\n";
}

std::string inner(const std::string& name, const std::string& body) {
    return serverOn(name) + "        location / {\n" + body + "        }\n    }\n";
}

std::string divert(const std::string& condition, int status, const std::string& location) {
    return "            error_page " + number(status) + " = " + location + ";\n            if (" +
           condition + ") {\n                return " + number(status) + ";\n            }\n";
}

std::string tally(const char* name, const char* condition) {
    std::string out =
        std::string("            access_log /tmp/tally/") + name + " tally buffer=4k flush=1s";
    return out + (*condition == '\0' ? "" : std::string(" if=$") + condition) + ";\n";
}

std::string requestLogFormat(const NginxModel& model) {
    if (!model.requestLogs) {
        return "";
    }
    // The query is left out, because it may hold a token.
    return withoutComments(kCdnRequestLogConf);
}

std::string requestLog(const NginxModel& model) {
    // The origin's copy of the header would be cached with the first request's ID.
    return model.requestLogs ? "            access_log /dev/stdout request;\n"
                               "            proxy_hide_header X-Request-Id;\n"
                             : "";
}

std::string requestIdHeader(const NginxModel& model) {
    return model.requestLogs ? "            add_header X-Request-Id $edge_request_id always;\n"
                             : "";
}

std::string sharedRequestMark(const NginxModel& model) {
    return model.marksSharedRequests
               ? std::string("            proxy_set_header ") + kSharedRequestHeader + " yes;\n"
               : "";
}

std::string priorityMark(const NginxModel& model, const std::string& value) {
    return model.marksPriority ? std::string("            proxy_set_header ") +
                                     kEdgePriorityHeader + " " + value + ";\n"
                               : "";
}

int64_t passedSeconds(const NginxModel& model) {
    return std::max<int64_t>(3600, model.originSeconds);
}

std::string forwarded(const NginxModel& model) {
    const std::string requestId =
        model.requestLogs ? "            proxy_set_header X-Request-Id $edge_request_id;\n" : "";
    return requestId + withoutComments(kCdnForwardedConf);
}

std::string passRules(const NginxModel& model, bool interceptsErrors) {
    return forwarded(model) + priorityMark(model, "\"\"") + requestLog(model) +
           requestIdHeader(model) +
           filled(kCdnPassConf, {{"intercept", interceptsErrors ? "on" : "off"}}) +
           tally("pass", "") + admitPassed(model.limits);
}

std::string passed(const NginxModel& model, const std::string& upstream) {
    return passRules(model) +
           "            proxy_set_header XEdgeStep \"\";\n"
           "            proxy_set_header Upgrade $http_upgrade;\n"
           "            proxy_set_header Connection $edge_connection;\n"
           "            proxy_pass http://" +
           upstream + "$edge_lane$request_uri;\n";
}

}  // namespace plan::nginx
