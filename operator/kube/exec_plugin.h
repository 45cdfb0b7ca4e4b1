// Runs an exec credential plug-in (client.authentication.k8s.io/v1), a program that prints a
// credential. An error names the command, the cause and the install hint.
//
// If standard input is a terminal, the plug-in inherits it and may prompt for a password or a code.
// A run blocks until the plug-in exits, `timeout` expires or a stop is requested.
#pragma once

#include <chrono>
#include <optional>
#include <stop_token>
#include <string>

#include "base/clock.h"
#include "base/result.h"
#include "kube/config.h"

namespace kube {

struct ExecCredential {
    std::string token;
    std::string clientCertificate;  // in PEM format
    std::string clientKey;
    std::optional<base::WallTime> expires;  // if nullopt, valid until the server rejects it
};

// Returns whether standard input is a terminal, so that a user can answer prompts.
bool stdinIsTerminal();

base::Result<ExecCredential> runExecPlugin(
    const ExecPlugin& plugin, const ClusterConfig& cluster, std::stop_token stop,
    std::chrono::milliseconds timeout = std::chrono::seconds(60));

// Parses the JSON that a plug-in printed, which must have the requested `apiVersion`.
base::Result<ExecCredential> parseExecCredential(const std::string& text,
                                                 const std::string& apiVersion);

}  // namespace kube
