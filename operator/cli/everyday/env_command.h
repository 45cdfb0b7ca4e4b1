// `kubectl scalableapp env`: the variables of a process with their sources, and no secret's value.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "base/json.h"
#include "cli/common/command.h"

namespace cli {

struct EnvFlags {
    std::string name;
    std::string process = "web";
};

struct ListedVariable {
    std::string source;
    std::optional<std::string> value = {};  // empty: it is secret, or known only in the pod
};

// The `data` of a Secret or a ConfigMap, or why it cannot be read.
using ReadData =
    std::function<base::Result<base::Json>(const std::string& kind, const std::string& name)>;

// By name, as the kubelet resolves them: `env` wins over `envFrom`, and a later source over an earlier one.
std::map<std::string, ListedVariable> variablesOfContainer(const base::Json& container,
                                                           const ReadData& read);

int envCommand(const Globals& globals, const EnvFlags& flags);

struct NamedApp;

// Reads from the application's namespace. `app` has to outlive the result.
ReadData dataOfCluster(const NamedApp& app);

}  // namespace cli
