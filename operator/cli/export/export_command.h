// `kubectl scalableapp export cdn|dns NAME`. With -f, it reads a file and needs no cluster.
#pragma once

#include <string>

#include "cli/common/command.h"

namespace cli {

struct ExportFlags {
    std::string name;      // the ScalableApp's name; optional if the file has only one
    std::string file;      // if empty, the application is read from the cluster
    std::string provider;  // the CDN provider; optional if `cdn.providers` has only one
    std::string host;      // defaults to `loadBalancer.host`
    std::string origin;    // defaults to "origin." followed by the host
    std::string target;
    std::string healthCheck;
    bool answers = false;  // print Cloudflare's ruleset that sets how long responses are cached
};

int exportCdnCommand(const Globals& globals, const ExportFlags& flags);
int exportDnsCommand(const Globals& globals, const ExportFlags& flags);

}  // namespace cli
