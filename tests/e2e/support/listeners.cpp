#include "e2e/support/listeners.h"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

namespace e2e {
namespace {

// Empty: the pod has no process.
std::filesystem::path processOfPod(const std::string& uid) {
    for (const auto& process : std::filesystem::directory_iterator("/proc")) {
        std::ostringstream groups;
        groups << std::ifstream(process.path() / "cgroup").rdbuf();
        if (groups.str().find(uid) != std::string::npos) {
            return process.path();
        }
    }
    return {};
}

std::set<int> portsOnEveryAddress(const std::filesystem::path& table) {
    std::set<int> out;
    std::ifstream lines(table);
    for (std::string number, local, remote, state, rest;
         lines >> number >> local >> remote >> state && std::getline(lines, rest);) {
        const auto colon = local.find(':');
        if (state == "0A" && local.find_first_not_of('0') == colon) {
            out.insert(std::stoi(local.substr(colon + 1), nullptr, 16));
        }
    }
    return out;
}

}  // namespace

testing::AssertionResult listenOnBothFamilies(const std::vector<base::Json>& pods) {
    const std::set<int> exempt{25672, 6380, 6381, 6382};
    size_t seen = 0;
    for (const auto& pod : pods) {
        const auto process = processOfPod(base::textAt(pod, "/metadata/uid"));
        const auto onIpv4 = portsOnEveryAddress(process / "net/tcp");
        const auto onIpv6 = portsOnEveryAddress(process / "net/tcp6");
        seen += onIpv6.size();
        for (const int port : onIpv4) {
            if (!onIpv6.contains(port) && !exempt.contains(port)) {
                return testing::AssertionFailure() << base::textAt(pod, "/metadata/name")
                                                   << " has port " << port << " only on IPv4";
            }
        }
    }
    return seen > 0 ? testing::AssertionSuccess()
                    : testing::AssertionFailure() << "no listening port was found";
}

}  // namespace e2e
