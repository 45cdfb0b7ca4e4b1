#include "cli/servers/forward_command.h"

#include <algorithm>
#include <iostream>

#include "cli/common/interrupt.h"
#include "cli/common/tunnel.h"
#include "plan/cache/sets.h"
#include "plan/database/names.h"
#include "plan/queue/backlog.h"

namespace cli {
namespace {

// Returns a shell command for logging in that keeps the password out of every argument list.
std::string loginCommand(const Target& target, const Server& server, int localPort) {
    const std::string port = std::to_string(localPort);
    auto value = [&](const std::string& key) {
        return "$(" + target.kubectl.commandLine() + " get secret " + server.secret +
               " -o jsonpath='{.data." + key + "}' | base64 -d)";
    };
    const std::string password = value("password");
    if (server.kind == plan::kDatabaseTier) {
        return "PGPASSWORD=" + password + " PGUSER=" + value("username") +
               " psql -h 127.0.0.1 -p " + port + " app";
    }
    if (server.kind == plan::kQueueTier) {
        return "export QUEUE_URL=\"amqp://" + value("username") + ":" + password +
               "@127.0.0.1:" + port + "\"";
    }
    return "REDISCLI_AUTH=" + password + " redis-cli -h 127.0.0.1 -p " + port;
}

void announceForward(const Globals& globals, const Target& target, const Server& server,
                     const Endpoint& endpoint, int port) {
    const auto login = loginCommand(target, server, port);
    if (globals.output == "text") {
        std::cout << "Forwarding 127.0.0.1:" << port << " to the " << server.kind << " of "
                  << target.app.name << " (pod " << endpoint.pod << "). Ctrl-C stops it.\n"
                  << "To log in:\n  " << login << "\n";
    } else {
        std::cout << render({{"name", target.app.name},
                             {"server", server.kind},
                             {"pod", endpoint.pod},
                             {"host", "127.0.0.1"},
                             {"port", port},
                             {"secret", server.secret},
                             {"login", login}},
                            globals.output);
    }
    std::cout << std::flush;
}

// Keeps the tunnel open until kubectl ends, another pod takes over, or the user interrupts.
void holdTunnel(const Target& target, const Server& server, const Endpoint& endpoint,
                Tunnel tunnel) {
    constexpr int kTicksPerPoll = 20;
    for (int tick = 1; tunnel.isOpen() && sleepUnlessInterrupted(std::chrono::milliseconds(100));
         ++tick) {
        if (tick % kTicksPerPoll != 0) {
            continue;
        }
        auto serving = endpointsOf(target, server);
        if (serving && !serving->empty() &&
            std::ranges::find(*serving, endpoint.pod, &Endpoint::pod) == serving->end()) {
            return;
        }
    }
}

// Reopens the tunnel until an interrupt. kubectl exits when its pod ends, and some versions also
// exit when the server resets one connection.
int keepForwarding(const Target& target, const Server& server, int port, std::string pod) {
    std::string reported;
    while (!interrupted()) {
        auto endpoint = awaitEndpoint(target, server, std::chrono::hours(1));
        if (!endpoint) {
            return interrupted() ? kOk : failWith(endpoint.error());
        }
        auto tunnel = Tunnel::open(target.kubectl, *endpoint, port);
        if (tunnel) {
            if (std::exchange(pod, endpoint->pod) != endpoint->pod) {
                std::cerr << "now forwarding to pod " << pod << "\n";
            }
            holdTunnel(target, server, *endpoint, std::move(*tunnel));
        } else if (sleepUnlessInterrupted(std::chrono::seconds(1)) &&
                   std::exchange(reported, tunnel.error().message) != tunnel.error().message) {
            complain(reported + "; retrying");
        }
    }
    return kOk;
}

}  // namespace

int forwardCommand(const Globals& globals, const ForwardFlags& flags) {
    return withTarget(globals, flags.name, [&](const Target& target) {
        auto server = serverOf(target.app, flags.server);
        if (!server) {
            return failWith(server.error());
        }
        auto endpoint = awaitEndpoint(target, *server, std::chrono::seconds(flags.timeoutSeconds));
        if (!endpoint) {
            return failWith(endpoint.error());
        }
        const auto usual = endpoint->port == plan::kPrimaryPort ? plan::kRedisPort : endpoint->port;
        auto tunnel = Tunnel::open(target.kubectl, *endpoint,
                                   flags.port < 0 ? static_cast<int>(usual) : flags.port);
        if (!tunnel) {
            const bool taken = tunnel.error().message.contains("listen");
            return failWith({tunnel.error().message +
                             (taken ? ": choose another port with --port (0: any free one)" : "")});
        }
        const int port = tunnel->port();
        announceForward(globals, target, *server, *endpoint, port);
        holdTunnel(target, *server, *endpoint, std::move(*tunnel));
        return keepForwarding(target, *server, port, endpoint->pod);
    });
}

}  // namespace cli
