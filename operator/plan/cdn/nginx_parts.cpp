#include "plan/cdn/nginx_parts.h"

#include <algorithm>

#include "plan/common/edge_priority.h"
#include "plan/release/candidate.h"

namespace plan::nginx {

std::string number(int64_t value) {
    return std::to_string(value);
}

std::string lower(std::string text) {
    std::transform(text.begin(), text.end(), text.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    return text;
}

std::string upstream(const std::string& name, const std::string& servers) {
    return "    upstream " + name + " {\n" + servers + "    }\n";
}

std::string socketOf(const std::string& name) {
    return "unix:/tmp/" + name + ".sock";
}

std::string member(const std::string& name, const char* more) {
    return "        server " + socketOf(name) + " max_fails=0" + more + ";\n";
}

std::string inner(const std::string& name, const std::string& body) {
    return "    server {\n        listen " + socketOf(name) + ";\n        location / {\n" + body +
           "        }\n    }\n";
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
    return R"(    map $http_x_request_id $edge_request_id {
        "~^[A-Za-z0-9._-]{8,64}$" $http_x_request_id;
        default $request_id;
    }
    map $status $edge_status {
        "~^0" 0;
        default $status;
    }
    log_format request escape=json '{"time":"$time_iso8601","requestId":"$edge_request_id",'
        '"method":"$request_method","path":"$edge_path","status":$edge_status,'
        '"bytes":$bytes_sent,"seconds":$request_time,"cache":"$edge_cache"}';
)";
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

std::string priorityMaps(const NginxModel& model) {
    if (!model.marksPriority) {
        return "";
    }
    // If every miss went first, a crawler of cached paths would take all pods from the visitors.
    return R"(    map $http_cookie $edge_known {
        "" "";
        "~^scalableapp-canary=[^;]*$" "";
        default yes;
    }
    map $upstream_cache_status $edge_first {
        "~^(EXPIRED|STALE|UPDATING)$" yes;
        default $edge_known;
    }
)";
}

std::string priorityMark(const NginxModel& model, const std::string& value) {
    return model.marksPriority ? std::string("            proxy_set_header ") +
                                     kEdgePriorityHeader + " " + value + ";\n"
                               : "";
}

std::string forwarded(const NginxModel& model) {
    const std::string requestId =
        model.requestLogs ? "            proxy_set_header X-Request-Id $edge_request_id;\n" : "";
    return requestId +
           "            proxy_set_header Host $edge_host;\n"
           "            proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;\n"
           "            proxy_set_header X-Forwarded-Host $edge_asked_host;\n"
           "            proxy_set_header X-Real-IP $edge_visitor;\n";
}

std::string passed(const NginxModel& model, const std::string& upstream) {
    return forwarded(model) + priorityMark(model, "\"\"") + requestLog(model) +
           requestIdHeader(model) +
           "            proxy_set_header Upgrade $http_upgrade;\n"
           "            proxy_set_header Connection $edge_connection;\n"
           "            proxy_buffering off;\n"
           "            proxy_request_buffering off;\n"
           "            proxy_intercept_errors off;\n"
           "            proxy_hide_header X-Edge-Cache-Control;\n"
           "            add_header X-Cache PASS always;\n" +
           tally("pass", "") + "            proxy_pass http://" + upstream + "$request_uri;\n";
}

}  // namespace plan::nginx
