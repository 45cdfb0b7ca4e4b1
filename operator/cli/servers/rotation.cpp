#include "cli/servers/rotation.h"

#include <algorithm>
#include <sstream>

#include "kube/encoding.h"

namespace cli {
namespace {

using base::Json;

struct Login {
    std::string user;
    std::string password;
};

std::string valueOf(const Json& secret, const std::string& key) {
    return kube::base64Decode(base::textAt(secret, "/data/" + key)).value_or("");
}

std::string rotationValue(const std::string& step, const Login& from, const Login& to) {
    return kube::base64Encode(step + "\n" + from.user + " " + from.password + "\n" + to.user + " " +
                              to.password + "\n");
}

base::Error unusable(const Json& secret, const std::string& why) {
    return {.message = "the Secret " + base::textAt(secret, "/metadata/name") + " " + why};
}

// Returns the Secret data for the rotation's first step, which adds the new login. Redis allows
// several passwords for one user, but PostgreSQL and RabbitMQ need a second user.
base::Result<Json> adding(const Json& secret, const std::string& password) {
    const bool redis = valueOf(secret, "type") == "redis";
    const Login from{redis ? "default" : valueOf(secret, "username"), valueOf(secret, "password")};
    if (!redis && from.user != "app" && from.user != "app_b") {
        return std::unexpected(
            unusable(secret, "has a `username` of your own: only `app` rotates"));
    }
    if (from.password.empty() ||
        std::ranges::any_of(from.password, [](unsigned char c) { return c <= ' '; })) {
        return std::unexpected(
            unusable(secret, "needs a `password` without spaces and line ends: correct it first"));
    }
    const Login to{redis ? from.user : from.user == "app" ? "app_b" : "app", password};
    return Json{{"rotation", rotationValue(kAdding, from, to)}};
}

std::string withLogin(const std::string& uri, const Login& login) {
    if (uri.starts_with("jdbc:")) {
        return uri.substr(0, uri.find('?')) + "?user=" + login.user + "&password=" + login.password;
    }
    const size_t scheme = uri.find("://");
    const size_t host = uri.rfind('@');
    if (scheme == std::string::npos || host == std::string::npos) {
        return uri;
    }
    return uri.substr(0, scheme) + "://" + (login.user == "default" ? "" : login.user) + ":" +
           login.password + uri.substr(host);
}

base::Result<Json> switched(const Json& secret) {
    std::istringstream words(valueOf(secret, "rotation"));
    std::string step;
    Login from;
    Login to;
    if (!(words >> step >> from.user >> from.password >> to.user >> to.password)) {
        return std::unexpected(unusable(secret, "has a damaged key `rotation`: remove that key"));
    }
    Json out{{"rotation", rotationValue(kSwitched, from, to)},
             {"password", kube::base64Encode(to.password)}};
    if (to.user != "default") {
        out["username"] = kube::base64Encode(to.user);
    }
    for (const char* key : {"uri", "ro-uri", "jdbc-uri"}) {
        if (const auto uri = valueOf(secret, key); !uri.empty()) {
            out[key] = kube::base64Encode(withLogin(uri, to));
        }
    }
    return out;
}

}  // namespace

std::string rotationStep(const Json& secret) {
    const auto value = valueOf(secret, "rotation");
    return value.empty() ? "" : value.starts_with(kSwitched) ? kSwitched : kAdding;
}

std::string nextPassword(const Json& secret) {
    std::istringstream words(valueOf(secret, "rotation"));
    std::string last;
    for (std::string word; words >> word;) {
        last = word;
    }
    return last;
}

bool canRotateTogether(const Json& one, const Json& other) {
    if (rotationStep(one).empty() || rotationStep(other).empty()) {
        return valueOf(one, "username") == valueOf(other, "username") &&
               valueOf(one, "password") == valueOf(other, "password");
    }
    const auto loginsOf = [](const Json& secret) {
        const auto value = valueOf(secret, "rotation");
        return value.substr(value.find('\n') + 1);
    };
    return loginsOf(one) == loginsOf(other);
}

base::Result<Json> rotationPatch(const Json& secret, const std::string& step,
                                 const std::string& password) {
    auto data = step == kAdding     ? adding(secret, password)
                : step == kSwitched ? switched(secret)
                                    : base::Result<Json>(Json{{"rotation", nullptr}});
    if (!data) {
        return data;
    }
    return Json{
        {"metadata", {{"resourceVersion", base::textAt(secret, "/metadata/resourceVersion")}}},
        {"data", std::move(data).value()}};
}

}  // namespace cli
