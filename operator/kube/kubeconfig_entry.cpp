#include "kube/kubeconfig_entry.h"

#include <filesystem>
#include <map>
#include <optional>

#include "base/json.h"
#include "kube/encoding.h"
#include "kube/exec_plugin.h"
#include "kube/server_url.h"
#include "kube/yaml_reader.h"

namespace kube {
namespace {

namespace fs = std::filesystem;

std::string scalarTextOf(const base::Json& node) {
    if (node.is_string()) {
        return node.get<std::string>();
    }
    return node.is_number() || node.is_boolean() ? base::dumpJson(node) : "";
}

// Reads the fields of one cluster or user entry, and records the first error.
class Reader {
  public:
    Reader(const base::Json& node, const KubeconfigOrigin& origin, std::string what)
        : node_(node), origin_(origin), what_(std::move(what)) {}

    std::string string(const char* field) const { return scalarAt(node_, field); }
    bool boolean(const char* field) { return boolean(node_, field, field); }
    // Reads a boolean field of `node`. Error messages refer to the field as `name`.
    bool boolean(const base::Json& node, const char* field, const char* name) {
        const std::string value = scalarAt(node, field);
        const auto truth = plainScalar(value);
        if (!value.empty() && !truth.is_boolean()) {
            fail(name, "\"" + value + "\": want true or false");
        }
        return truth.is_boolean() && truth.get<bool>();
    }
    std::vector<std::string> strings(const char* field) {
        std::vector<std::string> out;
        readList(node(field), field, out);
        return out;
    }
    std::map<std::string, std::vector<std::string>> lists(const char* field) {
        std::map<std::string, std::vector<std::string>> out;
        const auto& map = node(field);
        if (!map.is_null() && !map.is_object()) {
            fail(field, "want a map of lists");
            return out;
        }
        for (const auto& entry : map.items()) {
            readList(entry.value(), field + ("." + entry.key()), out[entry.key()]);
        }
        return out;
    }
    const base::Json& node(const char* field) const { return fieldAt(node_, field); }

    std::string path(const char* field) {
        std::string value = string(field);
        if (!value.empty() && fs::path(value).is_relative()) {
            value = (fs::path(origin_.directory) / value).lexically_normal().string();
        }
        return value;
    }
    // Reads `<field>-data` (base64) if it is set, and otherwise `<field>` (a file name).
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
    void readList(const base::Json& list, const std::string& field, std::vector<std::string>& out) {
        if (!list.is_null() && !list.is_array()) {
            fail(field, "want a list");
            return;
        }
        for (const auto& item : list) {
            out.push_back(scalarTextOf(item));
        }
    }

    const base::Json& node_;
    const KubeconfigOrigin& origin_;
    std::string what_;
    std::optional<std::string> error_;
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
    for (const auto& entry : base::arrayAt(cluster.node("extensions"), "")) {
        const auto& extension = fieldAt(entry, "extension");
        if (scalarAt(entry, "name") == "client.authentication.k8s.io/exec" &&
            !extension.is_null()) {
            out.execExtension = base::dumpJson(extension);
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
    const auto& exec = user.node("exec");
    if (!exec.is_object()) {
        return;
    }
    out.exec.command = scalarAt(exec, "command");
    out.exec.apiVersion = scalarAt(exec, "apiVersion");
    out.exec.installHint = scalarAt(exec, "installHint");
    out.exec.provideClusterInfo =
        user.boolean(exec, "provideClusterInfo", "exec.provideClusterInfo");
    if (scalarAt(exec, "interactiveMode") == "Always" && !stdinIsTerminal()) {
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
    // A relative path is resolved against the kubeconfig's directory. A bare name is left to PATH.
    if (out.exec.command.contains('/') && fs::path(out.exec.command).is_relative()) {
        out.exec.command =
            (fs::path(origin.directory) / out.exec.command).lexically_normal().string();
    }
    for (const auto& arg : base::arrayAt(exec, "/args")) {
        out.exec.args.push_back(scalarTextOf(arg));
    }
    for (const auto& variable : base::arrayAt(exec, "/env")) {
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

// Reads the token of the `oidc` auth provider. kubectl still supports that provider, and writes
// each renewed token back to the kubeconfig.
void readAuthProvider(Reader& user, ClusterConfig& out) {
    const auto& provider = user.node("auth-provider");
    if (provider.is_null()) {
        return;
    }
    if (scalarAt(provider, "name") != "oidc") {
        user.fail("auth-provider", "is no longer supported by Kubernetes: use an exec plug-in");
    } else if (out.token.empty()) {
        out.token.data = scalarAt(fieldAt(provider, "config"), "id-token");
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

const base::Json& fieldAt(const base::Json& node, const char* field) {
    static const base::Json kMissing;
    const auto found = node.find(field);
    return found == node.end() ? kMissing : *found;
}

std::string scalarAt(const base::Json& node, const char* field) {
    return scalarTextOf(fieldAt(node, field));
}

std::string inQuotes(const std::string& name) {
    return "\"" + name + "\"";
}

base::Status readClusterEntry(const std::string& name, const base::Json& node,
                              const KubeconfigOrigin& origin, ClusterConfig& out) {
    Reader reader(node, origin, "cluster " + inQuotes(name));
    readCluster(reader, out);
    return reader.status();
}

base::Status readUserEntry(const std::string& name, const base::Json& node,
                           const KubeconfigOrigin& origin, ClusterConfig& out) {
    Reader reader(node, origin, "user " + inQuotes(name));
    readUser(reader, origin, out);
    return reader.status();
}

}  // namespace kube
