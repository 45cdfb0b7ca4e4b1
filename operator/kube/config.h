// Loads the API server's address and the client's credentials from a kubeconfig or the pod's
// service account. Errors name the file, the field and the remedy. Tokens and keys are passed only
// to the transport, and str() never prints them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace kube {

// A PEM block or a token, given either inline or as a file that is reread when it changes.
struct Material {
    std::string data{};
    std::string file{};
    bool empty() const { return data.empty() && file.empty(); }
};

// The settings of an exec credential plug-in (client.authentication.k8s.io/v1).
struct ExecPlugin {
    std::string command{};
    std::vector<std::string> args{};
    std::map<std::string, std::string> env{};
    std::string apiVersion{};
    bool provideClusterInfo = false;
    std::string installHint{};
};

struct Impersonation {
    std::string user{};
    std::string uid{};
    std::vector<std::string> groups{};
    std::map<std::string, std::vector<std::string>> extra{};
};

// The HTTP library that implements kube::Transport. Both give the guarantees in kube/transport.h.
enum class TransportKind { Cpprest, Beast };

struct ClusterConfig {
    std::string server{};  // a URL with an optional path prefix and no trailing slash
    Material certificateAuthority{};
    std::string tlsServerName{};
    bool disableCompression = false;
    bool insecureSkipTlsVerify = false;
    std::string proxyUrl{};
    // If true, HTTPS_PROXY and similar variables are ignored, as for the in-cluster API server.
    bool ignoresProxyVariables = false;
    Material clientCertificate{};
    Material clientKey{};
    Material token{};
    std::string basicAuth{};      // "user:password", or empty if unused
    ExecPlugin exec{};            // unused if its command is empty
    std::string execExtension{};  // the cluster entry's JSON config for the exec plug-in, if any
    Impersonation impersonate{};
    std::string userAgent{};  // defaults to "<program>/<version>"
    std::string defaultNamespace = "default";
    std::string contextName{};
    TransportKind transport = TransportKind::Cpprest;

    // Describes the server, the context and the kind of credential, without any secret.
    std::string str() const;
};

struct ConfigOptions {
    // --kubeconfig. If empty, $KUBECONFIG, the in-cluster config and ~/.kube/config are tried in
    // order.
    std::string kubeconfigPath{};
    std::string context{};  // --context. If empty, current-context is used.
};

// Loads the configuration. $KUBE_TRANSPORT selects `cpprestsdk` (the default) or `beast`.
base::Result<ClusterConfig> loadConfig(const ConfigOptions& options);

// Parses one kubeconfig text (YAML or JSON). Relative file names are resolved against `directory`.
// An empty `context` selects the current-context.
base::Result<ClusterConfig> parseKubeconfig(const std::string& yaml, const std::string& directory,
                                            const std::string& context);

// Loads the service account that is mounted at `directory`. Errors name what is missing.
base::Result<ClusterConfig> inClusterConfig(
    const std::string& directory = "/var/run/secrets/kubernetes.io/serviceaccount");

}  // namespace kube
