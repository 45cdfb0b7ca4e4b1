#include "chaos/support/rabbit.h"

#include <gtest/gtest.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <filesystem>

#include "support/free_port.h"

namespace chaos::fake {
namespace {

constexpr const char* kProgram = "/usr/lib/rabbitmq/bin/rabbitmq-server";

}  // namespace

bool RabbitServer::installed() {
    return std::filesystem::exists(kProgram);
}

RabbitServer::RabbitServer(const std::vector<std::string>& variables) {
    if (!installed()) {
        return;
    }
    auto pattern = testing::TempDir() + "rabbit-XXXXXX";
    folder_ = mkdtemp(pattern.data());
    port_ = support::freePort();
    auto names = std::to_string(support::freePort());
    environment_ = {"env",
                    "HOME=" + folder_,
                    "ERL_EPMD_PORT=" + names,
                    "ERL_EPMD_ADDRESS=127.0.0.1",
                    "RABBITMQ_NODENAME=ledger@localhost",
                    "RABBITMQ_NODE_IP_ADDRESS=127.0.0.1",
                    "RABBITMQ_NODE_PORT=" + std::to_string(port_),
                    "RABBITMQ_DIST_PORT=" + std::to_string(support::freePort()),
                    "RABBITMQ_MNESIA_BASE=" + folder_ + "/data",
                    "RABBITMQ_LOG_BASE=" + folder_ + "/log",
                    "RABBITMQ_ENABLED_PLUGINS_FILE=" + folder_ + "/plugins",
                    "RABBITMQ_CONFIG_FILE=" + folder_ + "/none",
                    "RUNNING_UNDER_SYSTEMD=true"};  // else a shell is its parent
    environment_.insert(environment_.end(), variables.begin(), variables.end());
    names_ = std::make_unique<e2e::Background>(
        std::vector<std::string>{"epmd", "-port", names, "-address", "127.0.0.1"},
        folder_ + "/names");
    start();
}

RabbitServer::~RabbitServer() {
    crash();
    names_.reset();
    std::error_code none;
    std::filesystem::remove_all(folder_, none);
}

std::string RabbitServer::uri() const {
    return "amqp://guest:guest@127.0.0.1:" + std::to_string(port_) + "/";
}

void RabbitServer::start() {
    auto command = environment_;
    command.emplace_back(kProgram);
    server_ = std::make_unique<e2e::Background>(command, folder_ + "/output");
}

void RabbitServer::crash() {
    if (server_) {
        kill(-server_->pid(), SIGKILL);
        while (server_->running()) {
            usleep(10'000);
        }
        server_.reset();
    }
}

}  // namespace chaos::fake
