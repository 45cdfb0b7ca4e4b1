#include "cli/common/command.h"

#include <iostream>

#include "base/json.h"
#include "cli/common/dry_run.h"
#include "cli/common/hidden_values.h"
#include "cli/common/yaml.h"
#include "kube/kubeconfig.h"

namespace cli {

namespace {

using Wrap = std::shared_ptr<kube::Transport> (*)(std::shared_ptr<kube::Transport>);

base::Result<Session> connectAs(const Globals& globals, const char* fieldManager, Wrap wrap) {
    auto config = kube::loadConfigAsKubectl(
        {.kubeconfigPath = globals.kubeconfig, .context = globals.context});
    if (!config) {
        return base::fail(config.error().message);
    }
    Session session;
    session.namespace_ = globals.namespace_.empty() ? config->defaultNamespace : globals.namespace_;
    kube::ClientOptions options;
    options.fieldManager = fieldManager;
    session.context = config->contextName;
    session.transport = wrap(kube::makeTransport(*config));
    session.client = std::make_unique<kube::Client>(session.transport, std::move(options));
    return session;
}

}  // namespace

base::Result<Session> connect(const Globals& globals) {
    return connectAs(globals, kProgram, [](auto transport) { return transport; });
}

base::Result<Session> connectToTry(const Globals& globals) {
    return connectAs(globals, "scalableapp-operator",
                     [](auto transport) -> std::shared_ptr<kube::Transport> {
                         return std::make_shared<DryRun>(std::move(transport));
                     });
}

int complain(const std::string& message, int code) {
    std::cerr << kProgram << ": " << withoutHiddenValues(message) << '\n';
    return code;
}

std::string render(const base::Json& value, const std::string& output) {
    return output == "json" ? base::dumpJsonPretty(value) + "\n" : toYaml(value);
}

}  // namespace cli
