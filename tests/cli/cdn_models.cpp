#include "cli/cdn_models.h"

#include <gtest/gtest.h>
#include <strings.h>

#include <algorithm>
#include <regex>
#include <sstream>

#include "base/text.h"

namespace cdn_test {
namespace {

using base::Json;

// std::regex has no atomic groups. They change only the time that a match takes.
bool matchesPattern(const std::string& path, const std::string& pattern) {
    return std::regex_search(path,
                             std::regex(std::regex_replace(pattern, std::regex("\\(\\?>"), "(?:")));
}

// Whether a header's name is among the quoted names of an exported list.
bool isListed(const std::string& header, const std::string& list) {
    return list.contains("\"" + base::lowerCase(header) + "\"");
}

bool hasPath(const Request& request, const std::string& glob) {
    api::CdnPath path;
    path.match = glob;
    return matchesPattern(request.path, path.pattern());
}

std::string sent(const Request& request, const std::string& header) {
    for (const auto& [name, value] : request.headers) {
        if (strcasecmp(name.c_str(), header.c_str()) == 0) {
            return value;
        }
    }
    return "";
}

std::vector<std::string> split(const std::string& text, const std::string& by) {
    std::vector<std::string> out;
    size_t begin = 0;
    for (size_t end = text.find(by); end != std::string::npos; end = text.find(by, begin)) {
        out.push_back(text.substr(begin, end - begin));
        begin = end + by.size();
    }
    out.push_back(text.substr(begin));
    return out;
}

std::vector<std::string> texts(const Json& list) {
    return list.get<std::vector<std::string>>();
}

// The parameters of these names.
std::string picked(const std::string& query, const std::vector<std::string>& names) {
    std::string out;
    for (const auto& parameter : split(query, "&")) {
        auto name = parameter.substr(0, parameter.find('='));
        if (std::find(names.begin(), names.end(), name) != names.end()) {
            out += "&" + parameter;
        }
    }
    return out;
}

std::string keyText(const Request& request, const std::string& query,
                    const std::vector<std::string>& headers) {
    std::string out = request.path + "\n" + query;
    for (const auto& header : headers) {
        out += "\n" + header + ": " + sent(request, header);
    }
    return out;
}

bool holds(std::string condition, const Request& request, const Answer& answer) {
    if (condition.starts_with("not ")) {
        return !holds(condition.substr(4), request, answer);
    }
    std::smatch found;
    if (std::regex_match(condition, found, std::regex("http.host eq \"(.*)\""))) {
        return found[1] == "shop.example";
    }
    if (std::regex_match(condition, found,
                         std::regex("http.request.uri.path strict wildcard \"(.*)\""))) {
        return hasPath(request, found[1]);
    }
    if (std::regex_match(condition, found, std::regex("http.response.code in \\{(.*)\\}"))) {
        auto codes = split(found[1], " ");
        return std::find(codes.begin(), codes.end(), std::to_string(answer.status)) != codes.end();
    }
    if (condition == "any(http.request.headers[\"authorization\"][*] ne \"\")") {
        return !sent(request, "Authorization").empty();
    }
    if (condition == "any(http.response.headers[\"set-cookie\"][*] ne \"\")") {
        return answer.setsCookie;
    }
    if (condition.starts_with("(http.request.headers.truncated or not "
                              "all(lower(http.request.headers.names[*])[*] in {")) {
        return !std::ranges::all_of(
            request.headers, [&](const auto& header) { return isListed(header.first, condition); });
    }
    if (condition == "http.cookie eq \"\"") {
        return sent(request, "Cookie").empty();
    }
    ADD_FAILURE() << "not known: " << condition;
    return false;
}

// Every rule that matches counts, one after the other; what a later one does not name stays.
Json stacked(const Json& ruleset, const Request& request, const Answer& answer) {
    auto out = Json::object();
    for (const auto& rule : ruleset["rules"]) {
        auto expression = rule["expression"].get<std::string>();
        auto conditions = split(expression.substr(1, expression.size() - 2), " and ");
        if (std::all_of(conditions.begin(), conditions.end(), [&](const std::string& condition) {
                return holds(condition, request, answer);
            })) {
            out.merge_patch(rule["action_parameters"]);
        }
    }
    return out;
}

// The body of a sub, line by line, for the few statements that are exported.
class Vcl {
  public:
    Vcl(std::string text, Request request) : text_(std::move(text)), request_(std::move(request)) {}

    // What it returns.
    std::string run(const std::string& sub) {
        std::istringstream lines(text_.substr(text_.find("sub " + sub + " {\n")));
        std::string line;
        std::getline(lines, line);
        size_t depth = 0;
        size_t skipped = 0;  // depth of the block whose condition does not hold; 0: none
        while (std::getline(lines, line)) {
            line.erase(0, line.find_first_not_of(' '));
            if (line == "}" && depth == 0) {
                break;
            }
            if (line == "}") {
                skipped = skipped == depth ? 0 : skipped;
                --depth;
            } else if (line.starts_with("if (")) {
                ++depth;
                if (skipped == 0 && !test(line.substr(4, line.size() - 7))) {
                    skipped = depth;
                }
            } else if (skipped == 0 && line.starts_with("return(")) {
                return line.substr(7, line.size() - 9);
            } else if (skipped == 0) {
                carryOut(line);
            }
        }
        return "";
    }

    const std::string& hash() const { return hash_; }
    const Request& request() const { return request_; }

  private:
    bool test(const std::string& condition) const {
        std::smatch found;
        if (std::regex_match(condition, found, std::regex("req.url.path ~ \"(.*)\""))) {
            return matchesPattern(request_.path, found[1].str());
        }
        if (std::regex_match(condition, found, std::regex("req.http.([A-Za-z-]+)"))) {
            return !sent(request_, found[1]).empty();
        }
        EXPECT_TRUE(condition.starts_with("req.restarts == ") ||
                    condition == "req.method != \"GET\" && req.method != \"HEAD\"")
            << "not known: " << condition;
        return false;  // each request is a GET, and asked for once
    }

    void carryOut(const std::string& line) {
        std::smatch found;
        if (line == "set req.hash += req.url;") {
            hash_ += request_.path + "?" + request_.query + "\n";
        } else if (std::regex_match(line, found,
                                    std::regex("set req.hash \\+= req.http.([A-Za-z-]+);"))) {
            hash_ += sent(request_, found[1]) + "\n";
        } else if (line == "set req.url = req.url.path;") {
            request_.query.clear();
        } else if (line.starts_with("set req.url = querystring.filter_except(req.url, ")) {
            std::vector<std::string> names;
            std::regex name("\"([^\"]*)\"");
            for (std::sregex_iterator at(line.begin(), line.end(), name), end; at != end; ++at) {
                names.push_back(at->str(1));
            }
            request_.query = picked(request_.query, names);
        } else if (line.starts_with("header.filter_except(req, ")) {
            std::erase_if(request_.headers,
                          [&](const auto& header) { return !isListed(header.first, line); });
        } else {
            EXPECT_TRUE(line.starts_with("#FASTLY ") || line.starts_with("set req.backend = "))
                << "not known: " << line;
        }
    }

    std::string text_;
    Request request_;
    std::string hash_;
};

}  // namespace

Key edgeKey(const api::Cdn& cdn, const Request& request) {
    for (const auto& path : cdn.paths) {
        if (!hasPath(request, path.match)) {
            continue;
        }
        const auto& key = path.cacheKey;
        if (path.ttlSeconds == 0 ||
            (!sent(request, "Authorization").empty() && !key.hasHeader("Authorization"))) {
            return std::nullopt;
        }
        return keyText(request, key.query ? picked(request.query, *key.query) : request.query,
                       key.headers);
    }
    return std::nullopt;
}

Key cloudflareKey(const Json& ruleset, const Request& request) {
    auto settings = stacked(ruleset, request, {});
    if (!settings["cache"].get<bool>()) {
        return std::nullopt;
    }
    std::string query = request.query;
    if (const auto* part = base::at(settings, "/cache_key/custom_key/query_string")) {
        query = part->contains("exclude") ? "" : picked(query, texts((*part)["include"]["list"]));
    }
    return keyText(request, query,
                   texts(base::arrayAt(settings, "/cache_key/custom_key/header/include")));
}

int64_t cloudflareSeconds(const Json& ruleset, const Json& answerRules, const Request& request,
                          const Answer& answer) {
    auto settings = stacked(ruleset, request, {});
    if (!settings["cache"].get<bool>()) {
        return 0;
    }
    if (settings["edge_ttl"]["mode"] == "override_origin") {
        return settings["edge_ttl"]["default"]
            .get<int64_t>();  // private or not; a cookie is taken out
    }
    EXPECT_EQ(settings["edge_ttl"]["mode"], "bypass_by_default");
    std::map<std::string, int64_t> directives;
    for (const auto& directive : split(answer.cacheControl, ", ")) {
        auto equals = directive.find('=');
        directives[directive.substr(0, equals)] =
            equals == std::string::npos ? 0 : std::stoll(directive.substr(equals + 1));
    }
    if (!answerRules.is_null()) {
        const auto changes = stacked(answerRules, request, answer);
        for (const auto& [directive, change] : changes.items()) {
            if (change["operation"] == "remove") {
                directives.erase(directive);
            } else {
                directives[directive] = change.value("value", int64_t{0});
            }
        }
    }
    for (const char* forbidden : {"private", "no-store", "no-cache"}) {
        if (directives.contains(forbidden)) {
            return 0;
        }
    }
    if (answer.setsCookie) {
        return 0;
    }
    return directives.contains("s-maxage") ? directives["s-maxage"] : directives["max-age"];
}

Key cloudFrontKey(const Json& config, const Request& request) {
    Json behaviour = config["DefaultCacheBehavior"];
    for (const auto& item : config["CacheBehaviors"]["Items"]) {
        if (hasPath(request, item["PathPattern"].get<std::string>())) {
            behaviour = item;
            break;
        }
    }
    const auto& forwarded = behaviour["ForwardedValues"];
    auto headers = texts(forwarded["Headers"]["Items"]);
    if (behaviour["MaxTTL"] == 0 || headers == std::vector<std::string>{"*"}) {
        return std::nullopt;
    }
    if (forwarded["Cookies"]["Forward"] == "all") {
        headers.emplace_back("Cookie");
    }
    std::string query = forwarded["QueryString"].get<bool>() ? request.query : "";
    if (forwarded.contains("QueryStringCacheKeys")) {
        query = picked(query, texts(forwarded["QueryStringCacheKeys"]["Items"]));
    }
    return keyText(request, query, headers);
}

Key fastlyKey(const std::string& vcl, const Request& request) {
    Vcl program(vcl, request);
    if (program.run("vcl_recv") != "lookup") {
        return std::nullopt;
    }
    EXPECT_EQ(program.run("vcl_hash"), "hash");
    return program.hash();
}

Request fastlyFetch(const std::string& vcl, const Request& request) {
    Vcl program(vcl, request);
    program.run("vcl_recv");
    return program.request();
}

// Routes are in the order of their priorities; the URL map is the last document.
Key googleCloudKey(const std::vector<Json>& documents, const Request& request) {
    const auto& paths = documents.back()["pathMatchers"][0];
    auto service = paths["defaultService"].get<std::string>();
    for (const auto& route : paths["routeRules"]) {
        const auto& match = route["matchRules"][0];
        if (match.contains("fullPathMatch")
                ? match["fullPathMatch"].get<std::string>() == request.path
                : request.path.starts_with(match["prefixMatch"].get<std::string>())) {
            service = route["service"].get<std::string>();
            break;
        }
    }
    for (const auto& backend : documents) {
        if (service != "global/backendServices/" + backend["name"].get<std::string>()) {
            continue;
        }
        if (!backend["enableCDN"].get<bool>()) {
            return std::nullopt;
        }
        const auto& policy = backend["cdnPolicy"];
        for (const auto& bypass : base::arrayAt(policy, "/bypassCacheOnRequestHeaders")) {
            if (!sent(request, bypass["headerName"].get<std::string>()).empty()) {
                return std::nullopt;
            }
        }
        const auto& key = policy["cacheKeyPolicy"];
        std::string query = key["includeQueryString"].get<bool>() ? request.query : "";
        if (key.contains("queryStringWhitelist")) {
            query = picked(query, texts(key["queryStringWhitelist"]));
        }
        return keyText(request, query, texts(base::arrayAt(key, "/includeHttpHeaders")));
    }
    ADD_FAILURE() << "no backend service " << service;
    return std::nullopt;
}

}  // namespace cdn_test
