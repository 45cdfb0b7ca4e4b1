#include "chaos/probe/relay_command.h"

#include <nss.h>
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdlib>
#include <iostream>
#include <string_view>

#include "chaos/probe/relay.h"
#include "chaos/probe/samples.h"
#include "chaos/probe/signals.h"
#include "chaos/probe/url.h"

namespace chaos::probe {
namespace {

constexpr int kRelayUsage = 2;
constexpr std::chrono::seconds kRelayResponds{10};

int complainOfRelay(const std::string& message, int code) {
    std::cerr << "scalableapp-probe: " << message << '\n';
    return code;
}

std::optional<int> parseRelayFlags(CLI::App& app, int argc, char** argv) {
    try {
        app.parse(argc, argv);
    } catch (const CLI::Success& wanted) {
        return app.exit(wanted);
    } catch (const CLI::ParseError& error) {
        return complainOfRelay(std::string(error.what()) + " (see --help)", kRelayUsage);
    }
    return std::nullopt;
}

int relayCommand(int argc, char** argv) {
    RelayOptions options;
    std::vector<std::string> routes;
    CLI::App app("Relays TCP connections, and disturbs them on request.",
                 "scalableapp-probe relay");
    app.add_option("--route", routes, "LISTEN_ADDRESS=HOST:PORT; repeatable")->required();
    app.add_option("--token", options.token, "that `disturb` has to name")->required();
    app.add_option("--control-port", options.controlPort, "for `disturb`")->capture_default_str();
    if (const auto code = parseRelayFlags(app, argc, argv)) {
        return *code;
    }
    for (const auto& route : routes) {
        const auto equals = route.find('=');
        const auto server = parseUrl("http://" + route.substr(equals + 1));
        if (equals == std::string::npos || !server) {
            return complainOfRelay("--route \"" + route + "\" is not LISTEN_ADDRESS=HOST:PORT",
                                   kRelayUsage);
        }
        options.routes.push_back({route.substr(0, equals), server->host, server->port});
    }
    // Resolve with DNS only, because the pod's /etc/hosts points these names at the relay itself.
    __nss_configure_lookup("hosts", "dns");
    if (rlimit files{}; getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
    blockStopSignals();
    Relay relay(std::move(options));
    if (const auto listening = relay.listen(); !listening) {
        return complainOfRelay(listening.error().message, 1);
    }
    stopOnSignal([&] { relay.stop(); });
    relay.run();
    std::_Exit(0);  // skip destructors, because the signal thread still refers to the relay
}

int disturbCommand(int argc, char** argv) {
    RelayOrder order;
    std::string address;
    uint16_t port = kRelayControlPort;
    CLI::App app("Disturbs a relay's connections, and prints how many as JSON lines.",
                 "scalableapp-probe disturb");
    app.add_option("--relay", address, "its IP address")->required();
    app.add_option("--control-port", port, "its port")->capture_default_str();
    app.add_option("--token", order.token, "its token")->required();
    app.add_option("--effect", order.effect, "what happens to the connections")
        ->check(CLI::IsMember({"Delay", "Silence", "Reset"}))
        ->required();
    app.add_option("--delay-milliseconds", order.delayMilliseconds, "of each response, with Delay")
        ->check(CLI::Range(0, 60000));
    app.add_option("--duration-seconds", order.durationSeconds, "for how long")
        ->check(CLI::Range(1, 3600))
        ->required();
    if (const auto code = parseRelayFlags(app, argc, argv)) {
        return *code;
    }
    stopOnSignal([] { std::_Exit(0); });  // PID 1 ignores a signal that it does not handle
    boost::asio::ip::tcp::iostream relay;
    relay.expires_after(kRelayResponds);
    relay.connect(address, std::to_string(port));
    relay << orderLine(order) << std::flush;
    for (std::string line; std::getline(relay, line); relay.expires_after(kRelayResponds)) {
        std::cout << line << '\n' << std::flush;
        if (!parseSeries(line + "\n").end.empty()) {
            return 0;
        }
    }
    std::cout << writeEnd("the connection to the relay at " + address + ", port " +
                          std::to_string(port) + ", failed: " + relay.error().message())
              << '\n';
    return 1;
}

}  // namespace

std::optional<int> runRelayCommand(int argc, char** argv) {
    const std::string_view command = argc > 1 ? argv[1] : "";
    if (command == "relay") {
        return relayCommand(argc - 1, argv + 1);
    }
    return command == "disturb" ? std::optional(disturbCommand(argc - 1, argv + 1)) : std::nullopt;
}

}  // namespace chaos::probe
