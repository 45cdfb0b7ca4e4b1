#include "cli/export/verbs.h"

#include "cli/common/declare.h"
#include "cli/common/options.h"
#include "cli/export/export_command.h"

namespace cli {

void declareExport(CLI::App& app, CommandLine& line) {
    auto* group = app.add_subcommand("export", "print configuration for a CDN or DNS provider");
    group->require_subcommand(1);
    auto declare = [&](const char* name, const char* about,
                       int (*run)(const Globals&, const ExportFlags&)) {
        auto [command, flags] = declareVerb<ExportFlags>(*group, line, name, about, run);
        command->add_option("name", flags->name, "the ScalableApp")->type_name("NAME");
        command->add_option("-f,--filename", flags->file, "YAML or JSON file in place of a cluster")
            ->type_name("FILE");
        command->add_option("--host", flags->host, "the public host name")->type_name("HOST");
        command->add_option("--origin", flags->origin, "where the application is found behind it")
            ->type_name("HOST");
        addOutput(*command, line.globals);
        return std::pair{command, flags};
    };
    auto [cdn, cdnFlags] =
        declare("cdn", "print what a commercial CDN needs to be an edge of the application",
                exportCdnCommand);
    cdn->add_option("--provider", cdnFlags->provider, "one of cdn.providers")->type_name("NAME");
    cdn->add_flag("--answers", cdnFlags->answers,
                  "Cloudflare's second ruleset: how long responses are cached");
    auto [dns, dnsFlags] =
        declare("dns", "print weighted records for its providers and regions", exportDnsCommand);
    dns->add_option("--target", dnsFlags->target, "address or host name of this cluster")
        ->type_name("HOST");
    dns->add_option("--health-check", dnsFlags->healthCheck,
                    "Route 53's check of this cluster: when it fails, another one takes over")
        ->type_name("ID");
}

}  // namespace cli
