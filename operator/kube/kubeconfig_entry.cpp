#include "kube/kubeconfig_entry.h"

#include <yaml-cpp/yaml.h>

#include <cmath>
#include <filesystem>
#include <map>
#include <optional>

#include "base/json.h"
#include "kube/encoding.h"
#include "kube/exec_plugin.h"
#include "kube/server_url.h"
#include "kube/yaml_merge.h"

namespace kube {
namespace {

namespace fs = std::filesystem;

// Reads the fields of one named part; the first thing wrong is kept.
class Reader {
  public:
    Reader(const YAML::Node& node, const KubeconfigOrigin& origin, std::string what)
        : node_(node), origin_(origin), what_(std::move(what)) {}

    std::string string(const char* field) const { return scalarAt(node_, field); }
    bool boolean(const char* field) { return boolean(node_, field, field); }
    // `name` is what messages call it.
    bool boolean(const YAML::Node& node, const char* field, const char* name) {
        const std::string value = scalarAt(node, field);
        bool out = false;
        if (!value.empty() && !YAML::convert<bool>::decode(node[field], out)) {
            fail(name, "\"" + value + "\": want true or false");
        }
        return out;
    }
    std::vector<std::string> strings(const char* field) {
        std::vector<std::string> out;
        readList(node(field), field, out);
        return out;
    }
    std::map<std::string, std::vector<std::string>> lists(const char* field) {
        std::map<std::string, std::vector<std::string>> out;
        const YAML::Node map = node(field);
        if (map && !map.IsNull() && !map.IsMap()) {
            fail(field, "want a map of lists");
            return out;
        }
        for (const auto& entry : map) {
            const auto key = entry.first.as<std::string>("");
            readList(entry.second, field + ("." + key), out[key]);
        }
        return out;
    }
    YAML::Node node(const char* field) const { return node_[field]; }

    std::string path(const char* field) {
        std::string value = string(field);
        if (!value.empty() && fs::path(value).is_relative()) {
            value = (fs::path(origin_.directory) / value).lexically_normal().string();
        }
        return value;
    }
    // `<field>-data` (base64) before `<field>` (a file).
    Material material(const std::string& field) {
        Material out;
        const std::string dataField = field + "-data";
        const std::string data = string(dataField.c_str());
        if (!data.empty()) {
            auto decoded = base64Decode(data);
            if (!decoded) {
                fail(dataField, "is not base64");
            }
            out.data = decoded.value_or("");
        } else {
            out.file = readable(field.c_str());
        }
        return out;
    }
    std::string readable(const char* field) {
        std::string value = path(field);
        if (!value.empty()) {
            auto content = readFile(value);
            if (!content) {
                fail(field, value + " cannot be read: " + content.error().message);
            }
        }
        return value;
    }
    void fail(const std::string& field, const std::string& message) {
        if (!error_) {
            error_ = origin_.source + ": " + what_ + ": field " + field + ": " + message;
        }
    }
    base::Status status() const {
        if (error_) {
            return base::fail(*error_);
        }
        return {};
    }

  private:
    void readList(const YAML::Node& list, const std::string& field, std::vector<std::string>& out) {
        if (list && !list.IsNull() && !list.IsSequence()) {
            fail(field, "want a list");
            return;
        }
        for (const auto& item : list) {
            out.push_back(item.as<std::string>(""));
        }
    }

    const YAML::Node& node_;
    const KubeconfigOrigin& origin_;
    std::string what_;
    std::optional<std::string> error_;
};

// Of what a cluster's entry holds for the exec plug-in: as JSON, in the types that YAML 1.1 gives
// plain words, as kubectl hands it on. Aliases can unfold without an end.
class JsonOfYaml {
  public:
    base::Json convert(const YAML::Node& node, int depth = 0) {
        if (++count_ > kMostValues || depth > kMostDepth) {
            tooLarge_ = true;
            return nullptr;
        }
        if (node.IsSequence()) {
            base::Json out = base::Json::array();
            for (size_t i = 0; i < node.size() && !tooLarge_; ++i) {
                out.push_back(convert(node[i], depth + 1));
            }
            return out;
        }
        if (node.IsMap()) {
            base::Json out = base::Json::object();
            for (const auto& entry : node) {
                if (tooLarge_) {
                    break;
                }
                out[entry.first.as<std::string>("")] = convert(entry.second, depth + 1);
            }
            return out;
        }
        return node.IsScalar() ? scalar(node) : base::Json(nullptr);
    }
    bool tooLarge() const { return tooLarge_; }

  private:
    static constexpr int kMostValues = 10'000;
    static constexpr int kMostDepth = 100;

    static base::Json scalar(const YAML::Node& node) {
        const bool plain = node.Tag().empty() || node.Tag() == "?";
        bool truth = false;
        int64_t integer = 0;
        double real = 0;
        if (plain && YAML::convert<bool>::decode(node, truth)) {
            return truth;
        }
        if (plain && YAML::convert<int64_t>::decode(node, integer)) {
            return integer;
        }
        if (plain && YAML::convert<double>::decode(node, real) && std::isfinite(real)) {
            return real;
        }
        return node.Scalar();
    }

    int count_ = 0;
    bool tooLarge_ = false;
};

void readServer(Reader& cluster, ClusterConfig& out) {
    out.server = cluster.string("server");
    while (!out.server.empty() && out.server.back() == '/') {
        out.server.pop_back();
    }
    if (out.server.empty()) {
        cluster.fail("server", "is missing: want a URL like https://10.0.0.1:6443");
    } else if (out.server.contains("://") && !out.server.starts_with("https://") &&
               !out.server.starts_with("http://")) {
        cluster.fail("server", inQuotes(out.server) + " is no HTTP URL: want https://HOST:PORT");
    }
}

void readProxy(Reader& cluster, ClusterConfig& out) {
    out.proxyUrl = cluster.string("proxy-url");
    if (!out.proxyUrl.empty() && !supportedProxy(out.proxyUrl)) {
        cluster.fail("proxy-url", "want http://, https:// or socks5:// and HOST:PORT");
    }
}

void readExtension(Reader& cluster, ClusterConfig& out) {
    const YAML::Node extensions = cluster.node("extensions");
    if (!extensions || !extensions.IsSequence()) {
        return;
    }
    for (const auto& entry : extensions) {
        if (scalarAt(entry, "name") != "client.authentication.k8s.io/exec" || !entry["extension"] ||
            entry["extension"].IsNull()) {
            continue;
        }
        JsonOfYaml json;
        out.execExtension = base::dumpJson(json.convert(entry["extension"]));
        if (json.tooLarge()) {
            cluster.fail("extensions",
                         "client.authentication.k8s.io/exec unfolds into too much: "
                         "write it without aliases, with less in it");
        }
    }
}

void readCluster(Reader& cluster, ClusterConfig& out) {
    readServer(cluster, out);
    readProxy(cluster, out);
    out.certificateAuthority = cluster.material("certificate-authority");
    out.tlsServerName = cluster.string("tls-server-name");
    out.disableCompression = cluster.boolean("disable-compression");
    out.insecureSkipTlsVerify = cluster.boolean("insecure-skip-tls-verify");
    readExtension(cluster, out);
    if (out.insecureSkipTlsVerify && !out.certificateAuthority.empty()) {
        cluster.fail("insecure-skip-tls-verify",
                     "contradicts certificate-authority: remove one of the two");
    }
}

void readExec(Reader& user, const KubeconfigOrigin& origin, ClusterConfig& out) {
    const YAML::Node exec = withMergedKeys(user.node("exec"));
    if (!exec || !exec.IsMap()) {
        return;
    }
    out.exec.command = scalarAt(exec, "command");
    out.exec.apiVersion = scalarAt(exec, "apiVersion");
    out.exec.installHint = scalarAt(exec, "installHint");
    out.exec.provideClusterInfo =
        user.boolean(exec, "provideClusterInfo", "exec.provideClusterInfo");
    if (scalarAt(exec, "interactiveMode") == "Always" && !isAttended()) {
        user.fail("exec.interactiveMode",
                  "Always cannot be met: standard input is no terminal: use a plug-in that asks "
                  "nothing");
    }
    if (out.exec.command.empty()) {
        user.fail("exec.command", "is missing: name the program that prints the credential");
    }
    if (out.exec.apiVersion != "client.authentication.k8s.io/v1" &&
        out.exec.apiVersion != "client.authentication.k8s.io/v1beta1") {
        user.fail("exec.apiVersion", inQuotes(out.exec.apiVersion) +
                                         " is not supported: use client.authentication.k8s.io/v1");
    }
    // A bare name is looked up in PATH; anything with a slash belongs to the file it stands in.
    if (out.exec.command.contains('/') && fs::path(out.exec.command).is_relative()) {
        out.exec.command =
            (fs::path(origin.directory) / out.exec.command).lexically_normal().string();
    }
    for (const auto& arg : exec["args"]) {
        out.exec.args.push_back(arg.as<std::string>(""));
    }
    for (const auto& variable : exec["env"]) {
        out.exec.env[scalarAt(variable, "name")] = scalarAt(variable, "value");
    }
}

void readImpersonation(Reader& user, Impersonation& out) {
    out.user = user.string("as");
    out.uid = user.string("as-uid");
    out.groups = user.strings("as-groups");
    out.extra = user.lists("as-user-extra");
    if (out.user.empty() && !(out.uid.empty() && out.groups.empty() && out.extra.empty())) {
        user.fail("as", "is missing: as-uid, as-groups and as-user-extra need a user");
    }
}

// kubectl still has the provider `oidc`, and writes each renewed token back into the file.
void readAuthProvider(Reader& user, ClusterConfig& out) {
    const YAML::Node provider = user.node("auth-provider");
    if (!provider || provider.IsNull()) {
        return;
    }
    if (scalarAt(provider, "name") != "oidc") {
        user.fail("auth-provider", "is no longer supported by Kubernetes: use an exec plug-in");
    } else if (out.token.empty()) {
        out.token.data = provider["config"] ? scalarAt(provider["config"], "id-token") : "";
        if (out.token.empty()) {
            user.fail("auth-provider", "has no id-token: run `kubectl version` to get one");
        }
    }
}

void readUser(Reader& user, const KubeconfigOrigin& origin, ClusterConfig& out) {
    out.clientCertificate = user.material("client-certificate");
    out.clientKey = user.material("client-key");
    if (out.clientCertificate.empty() != out.clientKey.empty()) {
        user.fail(out.clientKey.empty() ? "client-key" : "client-certificate",
                  "is missing: a client certificate needs both");
    }
    out.token.data = user.string("token");
    out.token.file = user.readable("tokenFile");
    readExec(user, origin, out);
    readImpersonation(user, out.impersonate);
    readAuthProvider(user, out);
    if (!user.string("username").empty()) {
        out.basicAuth = user.string("username") + ":" + user.string("password");
    }
}

}  // namespace

std::string scalarAt(const YAML::Node& node, const char* field) {
    if (!node.IsMap() || !node[field] || !node[field].IsScalar()) {
        return "";
    }
    return node[field].Scalar();
}

std::string inQuotes(const std::string& name) {
    return "\"" + name + "\"";
}

base::Status readClusterEntry(const std::string& name, const YAML::Node& node,
                              const KubeconfigOrigin& origin, ClusterConfig& out) {
    Reader reader(node, origin, "cluster " + inQuotes(name));
    readCluster(reader, out);
    return reader.status();
}

base::Status readUserEntry(const std::string& name, const YAML::Node& node,
                           const KubeconfigOrigin& origin, ClusterConfig& out) {
    Reader reader(node, origin, "user " + inQuotes(name));
    readUser(reader, origin, out);
    return reader.status();
}

}  // namespace kube
