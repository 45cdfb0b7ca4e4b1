// The shop's process: options in, a server or a worker until SIGTERM, an honest exit code out.
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <iostream>
#include <stop_token>
#include <system_error>
#include <thread>

#include "shop/options.h"
#include "shop/routes.h"
#include "shop/server.h"
#include "shop/shards.h"
#include "shop/shop.h"
#include "shop/trouble.h"
#include "shop/worker.h"

namespace {

std::string hostname() {
    std::array<char, 256> name{};
    return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "unknown";
}

int serve(const shop::Options& options) {
    const auto trouble = options.allowTrouble || options.errorPercent > 0
                             ? std::make_shared<shop::Trouble>(options.errorPercent)
                             : nullptr;
    shop::Shop shop(options, hostname());
    auto routes = shop::routes(options, hostname(), options.allowTrouble ? trouble : nullptr);
    for (shop::Route& route : shop.routes()) {
        routes.push_back(std::move(route));
    }
    shop::Server server({.port = options.port,
                         .workers = options.workers,
                         .grace = options.grace,
                         .trouble = trouble},
                        std::move(routes));
    // On a port of its own, which the public Service does not expose. It ends on the same signal.
    std::optional<shop::Server> metrics;
    std::jthread metricsThread;
    if (options.metricsPort) {
        metrics.emplace(shop::ServerOptions{.port = *options.metricsPort, .workers = 1},
                        std::vector{shop.metricsRoute()});
        metricsThread = std::jthread([&metrics] { metrics->run(); });
    }
    std::cout << "shop " << options.version << " listens on port " << server.port() << std::endl;
    if (metrics) {
        std::cout << "shop serves metrics on port " << metrics->port() << std::endl;
    }
    const std::size_t cutOff = server.run();
    if (cutOff > 0) {
        std::cout << "shop stopped: " << cutOff << " requests took longer than the grace of "
                  << options.grace.count() << " s" << std::endl;
        // Their worker threads may still compute: nothing to wait for.
        std::_Exit(1);
    }
    std::cout << "shop stopped" << std::endl;
    return 0;
}

int work(const shop::Options& options) {
    sigset_t ends;
    sigemptyset(&ends);
    sigaddset(&ends, SIGTERM);
    sigaddset(&ends, SIGINT);
    pthread_sigmask(SIG_BLOCK, &ends, nullptr);
    std::stop_source stop;
    const std::jthread waits([&] {
        int signal = 0;
        sigwait(&ends, &signal);
        stop.request_stop();
    });
    std::cout << "shop worker handles " << (options.thumbnails ? "pictures" : "orders")
              << std::endl;
    shop::runQueueWorker(options, hostname(), stop.get_token());
    std::cout << "shop worker stopped" << std::endl;
    return 0;
}

int migrate(const shop::Options& options) {
    shop::Database database(options.stores.database);
    const shop::Rows rows = shop::prepareForShards(database);
    if (!rows.done()) {
        std::cerr << "shop: the migration failed: "
                  << (rows.lost() ? "connection timed out or was lost" : "SQLSTATE " + rows.state)
                  << '\n';
        return 1;
    }
    std::cout << "shop migrated" << std::endl;
    return 0;
}

}  // namespace

int main(int argc, char** argv) {
    // hiredis writes to connections that the other side has closed.
    std::signal(SIGPIPE, SIG_IGN);
    const shop::CommandLine line = shop::parse(argc, argv);
    if (line.exitCode) {
        return *line.exitCode;
    }
    if (line.options.migrate) {
        return migrate(line.options);
    }
    try {
        return line.options.worker ? work(line.options) : serve(line.options);
    } catch (const std::system_error& error) {
        const auto& metrics = line.options.metricsPort;
        std::cerr << "shop: cannot listen on port " << line.options.port
                  << (metrics ? " or " + std::to_string(*metrics) : "") << ": "
                  << error.code().message() << ": choose another with --port or PORT"
                  << (metrics ? ", --metrics-port or METRICS_PORT\n" : "\n");
        return 1;
    }
}
