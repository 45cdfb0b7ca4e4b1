#include "kube/exec_plugin.h"

#include <unistd.h>

#include <cstring>
#include <format>
#include <thread>

#include "base/json.h"
#include "kube/child_process.h"
#include "kube/encoding.h"

namespace kube {
namespace {

constexpr size_t kMaxOutput = 1U << 20U;

std::string execInfo(const ExecPlugin& plugin, const ClusterConfig& cluster) {
    base::Json info = {{"apiVersion", plugin.apiVersion},
                       {"kind", "ExecCredential"},
                       {"spec", {{"interactive", stdinIsTerminal()}}}};
    if (plugin.provideClusterInfo) {
        base::Json about = {{"server", cluster.server}};
        if (!cluster.tlsServerName.empty()) {
            about["tls-server-name"] = cluster.tlsServerName;
        }
        if (cluster.insecureSkipTlsVerify) {
            about["insecure-skip-tls-verify"] = true;
        }
        if (!cluster.proxyUrl.empty()) {
            about["proxy-url"] = cluster.proxyUrl;
        }
        if (cluster.disableCompression) {
            about["disable-compression"] = true;
        }
        if (auto extension = base::parseJson(cluster.execExtension); extension) {
            about["config"] = std::move(*extension);
        }
        const auto& ca = cluster.certificateAuthority;
        auto pem = ca.data.empty() && !ca.file.empty() ? readFile(ca.file) : ca.data;
        if (pem && !pem->empty()) {
            about["certificate-authority-data"] = base64Encode(*pem);
        }
        info["spec"]["cluster"] = about;
    }
    return base::dumpJson(info);
}

// Returns the plug-in's standard output. Standard error is inherited, because plug-ins print their
// prompts and errors there.
base::Result<std::string> runForOutput(const ExecPlugin& plugin, const ClusterConfig& cluster,
                                       const std::stop_token& stop,
                                       std::chrono::milliseconds timeout) {
    // Only the process group in the foreground may read from a terminal.
    const bool interactive = stdinIsTerminal();
    ChildOptions options{.input = interactive ? ChildOptions::kInherit : ChildOptions::kNull,
                         .output = ChildOptions::kCapture,
                         .ownGroup = !interactive};
    for (const auto& [name, value] : plugin.env) {
        options.variables[name] = value;
    }
    options.variables["KUBERNETES_EXEC_INFO"] = execInfo(plugin, cluster);
    auto command = plugin.args;
    command.insert(command.begin(), plugin.command);
    ChildProcess child(std::move(command), options);
    if (child.startError() != 0) {
        return base::fail(std::format("cannot be started: {}", std::strerror(child.startError())));
    }
    const auto deadline = std::chrono::steady_clock::now() + timeout;
    std::string output;
    while (!child.outputHasEnded() || !child.exitCode()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
        output += child.output();
        if (stop.stop_requested() || std::chrono::steady_clock::now() >= deadline ||
            output.size() > kMaxOutput) {
            child.kill();
            return base::fail(stop.stop_requested() ? "was stopped"
                                                    : std::format("gave no credential within {} ms",
                                                                  timeout.count()));
        }
    }
    if (const int code = child.exitCode().value_or(0); code != 0) {
        return base::fail(child.endingSignal() == 0
                              ? std::format("ended with code {}", code)
                              : std::format("was ended by signal {}", child.endingSignal()));
    }
    return output;
}

}  // namespace

bool stdinIsTerminal() {
    return ::isatty(STDIN_FILENO) != 0;
}

base::Result<ExecCredential> parseExecCredential(const std::string& text,
                                                 const std::string& apiVersion) {
    auto tree = base::parseJson(text);
    if (!tree || base::stringAt(*tree, "/kind") != "ExecCredential") {
        return base::fail("printed no ExecCredential");
    }
    if (base::stringAt(*tree, "/apiVersion") != apiVersion) {
        return base::fail("printed an ExecCredential of another version than " + apiVersion);
    }
    ExecCredential out;
    out.token = base::stringAt(*tree, "/status/token").value_or("");
    out.clientCertificate = base::stringAt(*tree, "/status/clientCertificateData").value_or("");
    out.clientKey = base::stringAt(*tree, "/status/clientKeyData").value_or("");
    if (out.token.empty() && (out.clientCertificate.empty() || out.clientKey.empty())) {
        return base::fail("printed neither status.token nor a client certificate with its key");
    }
    if (auto expires = base::stringAt(*tree, "/status/expirationTimestamp"); expires) {
        base::WallTime time{};
        if (!base::parseTime(*expires, time)) {
            return base::fail("printed a status.expirationTimestamp that is no time");
        }
        out.expires = time;
    }
    return out;
}

base::Result<ExecCredential> runExecPlugin(const ExecPlugin& plugin, const ClusterConfig& cluster,
                                           std::stop_token stop,
                                           std::chrono::milliseconds timeout) {
    auto named = [&](const std::string& cause) {
        return base::fail("exec plug-in " + plugin.command + " " + cause +
                          (plugin.installHint.empty() ? "" : ": " + plugin.installHint));
    };
    auto output = runForOutput(plugin, cluster, stop, timeout);
    if (!output) {
        return named(output.error().message);
    }
    auto credential = parseExecCredential(*output, plugin.apiVersion);
    if (!credential) {
        return named(credential.error().message);
    }
    return credential;
}

}  // namespace kube
