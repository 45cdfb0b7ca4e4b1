#include "runtime/identity.h"

#include <unistd.h>

#include <array>
#include <cstdlib>
#include <format>
#include <fstream>
#include <random>

namespace runtime {
namespace {

std::string environment(const char* name) {
    const char* value = std::getenv(name);
    return value == nullptr ? "" : value;
}

}  // namespace

std::string ownNamespace(const kube::ClusterConfig& cluster) {
    auto name = environment("POD_NAMESPACE");
    if (name.empty()) {
        std::ifstream file("/var/run/secrets/kubernetes.io/serviceaccount/namespace");
        std::getline(file, name);
    }
    return name.empty() ? cluster.defaultNamespace : name;
}

std::string ownName() {
    auto name = environment("POD_NAME");
    std::array<char, 256> host{};
    if (name.empty() && gethostname(host.data(), host.size() - 1) == 0) {
        name = host.data();
    }
    return name.empty() ? "unknown" : name;
}

std::string newIdentity() {
    std::random_device random;
    return std::format("{}_{:08x}{:08x}", ownName(), random(), random());
}

}  // namespace runtime
