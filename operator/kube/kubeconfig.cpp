#include "kube/kubeconfig.h"

#include <filesystem>
#include <map>

#include "base/text.h"
#include "kube/encoding.h"
#include "kube/kubeconfig_entry.h"
#include "kube/yaml_reader.h"

namespace kube {
namespace {

namespace fs = std::filesystem;

struct Named {
    base::Json node;
    KubeconfigOrigin origin;
};

// The merged files. Only the entries that the context selects are read.
struct Kubeconfig {
    std::map<std::string, Named> clusters;
    std::map<std::string, Named> users;
    std::map<std::string, Named> contexts;
    std::string currentContext;
    std::string sources;
};

std::string listNames(const std::map<std::string, Named>& parts) {
    std::string out;
    for (const auto& [name, part] : parts) {
        out += (out.empty() ? "" : ", ") + name;
    }
    return out.empty() ? "none is defined" : "use one of " + out;
}

void collect(const base::Json& list, const char* part, const KubeconfigOrigin& origin,
             std::map<std::string, Named>& out) {
    for (const auto& entry : list) {
        if (const auto& name = fieldAt(entry, "name"); !name.is_null() && !name.is_structured()) {
            // The first file that names it wins.
            out.emplace(scalarAt(entry, "name"), Named{fieldAt(entry, part), origin});
        }
    }
}

base::Status merge(const std::string& yaml, const std::string& source, const std::string& directory,
                   Kubeconfig& config) {
    auto documents = parseYaml(yaml, YamlRules::Lenient);
    if (!documents) {
        return base::fail(source + ": " + documents.error().message);
    }
    // An empty file says nothing, as no file does.
    const base::Json root =
        documents->empty() ? base::Json::object() : std::move(documents->front().value);
    if (!root.is_object()) {
        return base::fail(source +
                          ": no kubeconfig: want a YAML map with clusters, users and contexts");
    }
    for (const char* list : {"clusters", "users", "contexts"}) {
        if (!fieldAt(root, list).is_array() && !fieldAt(root, list).is_null()) {
            return base::fail(source + ": field " + list + ": want a list");
        }
    }
    const KubeconfigOrigin origin{source, directory};
    collect(fieldAt(root, "clusters"), "cluster", origin, config.clusters);
    collect(fieldAt(root, "users"), "user", origin, config.users);
    collect(fieldAt(root, "contexts"), "context", origin, config.contexts);
    if (config.currentContext.empty()) {
        config.currentContext = scalarAt(root, "current-context");
    }
    config.sources += (config.sources.empty() ? "" : ", ") + source;
    return {};
}

// kubectl takes https if there is any TLS setting. A credential counts too: it is never sent in
// clear text by guess.
void addMissingScheme(ClusterConfig& out) {
    const bool plain = out.certificateAuthority.empty() && !out.insecureSkipTlsVerify &&
                       out.clientCertificate.empty() && out.token.empty() &&
                       out.basicAuth.empty() && out.exec.command.empty();
    if (out.server.find("://") == std::string::npos) {
        out.server = (plain ? "http://" : "https://") + out.server;
    }
}

base::Result<ClusterConfig> select(const Kubeconfig& config, const std::string& wanted) {
    const std::string name = wanted.empty() ? config.currentContext : wanted;
    if (name.empty()) {
        return base::fail(config.sources + ": field current-context is empty: " +
                          listNames(config.contexts) + " (--context)");
    }
    auto context = config.contexts.find(name);
    if (context == config.contexts.end()) {
        return base::fail(config.sources + ": context " + inQuotes(name) +
                          " does not exist: " + listNames(config.contexts));
    }
    const base::Json& node = context->second.node;
    const std::string at = context->second.origin.source + ": context " + inQuotes(name);
    ClusterConfig out;
    out.contextName = name;
    auto cluster = config.clusters.find(scalarAt(node, "cluster"));
    if (cluster == config.clusters.end()) {
        return base::fail(at + ": cluster " + inQuotes(scalarAt(node, "cluster")) +
                          " does not exist: " + listNames(config.clusters));
    }
    if (auto read =
            readClusterEntry(cluster->first, cluster->second.node, cluster->second.origin, out);
        !read) {
        return base::fail(read.error().message);
    }
    if (!scalarAt(node, "user").empty()) {
        auto user = config.users.find(scalarAt(node, "user"));
        if (user == config.users.end()) {
            return base::fail(at + ": user " + inQuotes(scalarAt(node, "user")) +
                              " does not exist: " + listNames(config.users));
        }
        if (auto read = readUserEntry(user->first, user->second.node, user->second.origin, out);
            !read) {
            return base::fail(read.error().message);
        }
    }
    addMissingScheme(out);
    if (!scalarAt(node, "namespace").empty()) {
        out.defaultNamespace = scalarAt(node, "namespace");
    }
    return out;
}

base::Result<ClusterConfig> selectSafely(const Kubeconfig& config, const std::string& context) {
    auto out = select(config, context);
    // Names in a file may hold anything.
    return out ? std::move(out) : base::fail(base::oneLine(out.error().message));
}

base::Status mergeFile(const std::string& path, Kubeconfig& config) {
    auto content = readFile(path);
    if (!content) {
        return base::fail("kubeconfig " + path + ": cannot be read: " + content.error().message +
                          ": name an existing file with --kubeconfig or KUBECONFIG");
    }
    return merge(*content, "kubeconfig " + path,
                 fs::absolute(fs::path(path)).parent_path().string(), config);
}

}  // namespace

base::Result<ClusterConfig> loadKubeconfigList(const std::string& list,
                                               const std::string& context) {
    Kubeconfig config;
    for (size_t start = 0; start <= list.size();) {
        const size_t end = std::min(list.find(':', start), list.size());
        const std::string path = list.substr(start, end - start);
        start = end + 1;
        std::error_code ignored;
        if (path.empty() || !fs::exists(path, ignored)) {
            continue;
        }
        if (auto merged = mergeFile(path, config); !merged) {
            return base::fail(base::oneLine(merged.error().message));
        }
    }
    if (config.sources.empty()) {
        return base::fail("KUBECONFIG=" + list + ": none of these files exists: set it to a " +
                          "kubeconfig or use --kubeconfig");
    }
    return selectSafely(config, context);
}

base::Result<KubeconfigChoice> chooseFromKubeconfigs(const std::vector<std::string>& paths,
                                                     const std::string& context) {
    Kubeconfig config;
    std::string missing;
    for (const auto& path : paths) {
        std::error_code ignored;
        if (!fs::exists(path, ignored)) {
            missing += (missing.empty() ? "" : ", ") + path;
        } else if (auto merged = mergeFile(path, config); !merged) {
            return base::fail(base::oneLine(merged.error().message));
        }
    }
    KubeconfigChoice out;
    if (config.sources.empty()) {
        config.sources = "no kubeconfig" + (missing.empty() ? "" : " at " + missing);
        out.problem = config.sources + ": name one with --kubeconfig or KUBECONFIG";
        if (context.empty()) {
            return out;
        }
    }
    const std::string& name = context.empty() ? config.currentContext : context;
    auto chosen = config.contexts.find(name);
    bool exists = chosen != config.contexts.end();
    if (exists) {
        out.namespace_ = scalarAt(chosen->second.node, "namespace");
    }
    auto cluster = selectSafely(config, context);
    if (cluster) {
        out.cluster = std::move(cluster).value();
        return out;
    }
    if (name.empty() || (exists && scalarAt(chosen->second.node, "cluster").empty())) {
        out.problem = cluster.error().message;
        return out;
    }
    return base::fail(cluster.error().message);
}

base::Result<ClusterConfig> loadKubeconfigFile(const std::string& path,
                                               const std::string& context) {
    Kubeconfig config;
    if (auto merged = mergeFile(path, config); !merged) {
        return base::fail(base::oneLine(merged.error().message));
    }
    return selectSafely(config, context);
}

base::Result<ClusterConfig> parseKubeconfig(const std::string& yaml, const std::string& directory,
                                            const std::string& context) {
    Kubeconfig config;
    if (auto merged = merge(yaml, "kubeconfig", directory, config); !merged) {
        return base::fail(base::oneLine(merged.error().message));
    }
    return selectSafely(config, context);
}

}  // namespace kube
