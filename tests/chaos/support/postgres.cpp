#include "chaos/support/postgres.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <filesystem>

#include "support/free_port.h"

namespace chaos::fake {
namespace {

namespace fs = std::filesystem;

// Debian keeps those of each version apart.
std::string newestPrograms() {
    std::string out;
    std::error_code none;
    for (const auto& version : fs::directory_iterator("/usr/lib/postgresql", none)) {
        if (fs::exists(version.path() / "bin/initdb")) {
            out = std::max(out, (version.path() / "bin").string());
        }
    }
    return out;
}

}  // namespace

PostgresServer::PostgresServer() : programs_(newestPrograms()) {
    if (!installed()) {
        return;
    }
    auto pattern = testing::TempDir() + "postgres-XXXXXX";
    folder_ = mkdtemp(pattern.data());
    if (getuid() == 0) {
        chown(folder_.c_str(), 65534, 65534);
    }
    auto made = e2e::run(as({programs_ + "/initdb", "-D", folder_ + "/data", "-U", "postgres",
                             "--auth=trust", "--no-sync", "--locale=C", "--encoding=UTF8"}));
    EXPECT_TRUE(made.ok()) << made.err;
    port_ = support::freePort();
    start();
}

PostgresServer::~PostgresServer() {
    crash();
    std::error_code none;
    fs::remove_all(folder_, none);
}

// PostgreSQL refuses to run as root.
std::vector<std::string> PostgresServer::as(std::vector<std::string> argv) const {
    if (getuid() == 0) {
        const std::vector<std::string> nobody{"setpriv", "--reuid=65534", "--regid=65534",
                                              "--clear-groups", "--pdeathsig=QUIT"};
        argv.insert(argv.begin(), nobody.begin(), nobody.end());
    }
    return argv;
}

std::string PostgresServer::uri() const {
    return "postgresql://postgres@127.0.0.1:" + std::to_string(port_) + "/postgres";
}

std::string PostgresServer::ask(const std::string& sql) const {
    auto answer = e2e::run({programs_ + "/psql", uri(), "-XAtqc", sql});
    EXPECT_TRUE(answer.ok()) << answer.err;
    return answer.out.substr(0, answer.out.find_last_not_of('\n') + 1);
}

void PostgresServer::start() {
    server_ = std::make_unique<e2e::Background>(
        as({programs_ + "/postgres", "-D", folder_ + "/data", "-p", std::to_string(port_), "-c",
            "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=" + folder_, "-c",
            "fsync=off", "-c", "shared_buffers=16MB", "-c", "max_connections=40"}),
        folder_ + "/log");
    while (server_->running() && !e2e::run({programs_ + "/pg_isready", "-q", "-d", uri()}).ok()) {
        usleep(20'000);
    }
    EXPECT_TRUE(server_->running()) << "see " << folder_ << "/log";
}

void PostgresServer::crash() {
    if (server_) {
        kill(server_->pid(), SIGQUIT);
        while (server_->running()) {
            usleep(10'000);
        }
        server_.reset();
    }
}

}  // namespace chaos::fake
