#include "examples/servers.h"

#if __has_include(<rabbitmq-c/amqp.h>)
#include <rabbitmq-c/amqp.h>
#include <rabbitmq-c/tcp_socket.h>
#else
#include <amqp.h>
#include <amqp_tcp_socket.h>
#endif
#include <fcntl.h>
#include <pwd.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <stdexcept>
#include <thread>

#include "e2e/support/process.h"
#include "examples/shop_process.h"
#include "shop/stores/postgres.h"
#include "shop/stores/redis.h"
#include "support/free_port.h"

namespace test {
namespace {

// Of the newest version that is installed.
std::string postgresPrograms() {
    std::string newest;
    std::error_code none;
    for (const auto& version : std::filesystem::directory_iterator("/usr/lib/postgresql", none)) {
        if (std::filesystem::exists(version.path() / "bin/postgres")) {
            newest = std::max(newest, version.path().string());
        }
    }
    return newest + "/bin/";
}

// tests/servers/with puts the default series first in the PATH.
std::string redisProgram() {
    const auto found = e2e::run({"sh", "-c", "command -v redis-server"}).out;
    return found.substr(0, found.find('\n'));
}

const std::string kPostgres = postgresPrograms();
const std::string kRabbit = "/usr/lib/rabbitmq/bin/rabbitmq-server";

// RabbitMQ needs 7 s of CPU time to start, and may get a tenth of a CPU beside the bundle tests.
void waitUntil(const std::string& what, const std::function<bool()>& isSo) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(3);
    while (!isSo()) {
        if (std::chrono::steady_clock::now() > end) {
            throw std::runtime_error(what + " does not answer after 3 minutes");
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
}

// PostgreSQL refuses to run as root.
void become(const std::string& user) {
    const passwd* entry = getuid() == 0 && !user.empty() ? getpwnam(user.c_str()) : nullptr;
    if (entry != nullptr && (setgid(entry->pw_gid) != 0 || setuid(entry->pw_uid) != 0)) {
        _exit(126);
    }
}

[[noreturn]] void becomeServer(const std::vector<std::string>& command, const std::string& log) {
    const int out = open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0666);
    dup2(out, STDOUT_FILENO);
    dup2(out, STDERR_FILENO);
    // Also when the test crashes: nothing is left running.
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    std::vector<char*> argv;
    argv.reserve(command.size() + 1);
    for (const std::string& part : command) {
        argv.push_back(const_cast<char*>(part.c_str()));
    }
    argv.push_back(nullptr);
    execv(argv[0], argv.data());
    _exit(127);
}

// What the operator does with the queues, which the shop only looks for.
bool manageQueue(uint16_t port, const std::function<void(amqp_connection_state_t)>& manage) {
    amqp_connection_state_t connection = amqp_new_connection();
    amqp_socket_t* socket = amqp_tcp_socket_new(connection);
    const timeval patience{.tv_sec = 5, .tv_usec = 0};
    amqp_set_handshake_timeout(connection, &patience);
    bool done = amqp_socket_open(socket, "127.0.0.1", port) == AMQP_STATUS_OK &&
                amqp_login(connection, "/", 0, 131072, 0, AMQP_SASL_METHOD_PLAIN, "guest", "guest")
                        .reply_type == AMQP_RESPONSE_NORMAL;
    if (done) {
        amqp_channel_open(connection, 1);
        manage(connection);
        done = amqp_get_rpc_reply(connection).reply_type == AMQP_RESPONSE_NORMAL;
        amqp_connection_close(connection, AMQP_REPLY_SUCCESS);
    }
    amqp_destroy_connection(connection);
    return done;
}

bool makeQueue(uint16_t port) {
    return manageQueue(port, [](amqp_connection_state_t connection) {
        amqp_table_entry_t kind{.key = amqp_cstring_bytes("x-queue-type"), .value = {}};
        kind.value.kind = AMQP_FIELD_KIND_UTF8;
        kind.value.value.bytes = amqp_cstring_bytes("quorum");
        for (const char* name : {"orders", "pictures"}) {
            amqp_queue_declare(connection, 1, amqp_cstring_bytes(name), 0, 1, 0, 0,
                               {.num_entries = 1, .entries = &kind});
            amqp_queue_purge(connection, 1, amqp_cstring_bytes(name));
        }
    });
}

}  // namespace

std::string databaseUrl(const std::string& name, uint16_t port) {
    return "postgres://shop@127.0.0.1:" + std::to_string(port) + "/" + name;
}

std::string redisUrl(uint16_t port) {
    return "redis://:secret@127.0.0.1:" + std::to_string(port) + "/0";
}

std::string queueUrl(uint16_t port) {
    return "amqp://guest:guest@127.0.0.1:" + std::to_string(port) + "/";
}

Servers& Servers::get() {
    static Servers servers;
    return servers;
}

Servers::Servers() {
    if (!areInstalled()) {
        return;
    }
    std::string name = std::filesystem::temp_directory_path() / "shop-stores-XXXXXX";
    folder_ = mkdtemp(name.data());
    chmod(folder_.c_str(), 0777);
    startQueue();  // the slowest first
    startDatabase();
    startRedis();
    waitUntil("PostgreSQL", [this] {
        return shop::Postgres(databaseUrl("postgres", databasePort_)).run("SELECT 1").done();
    });
    waitUntil("RabbitMQ", [this] { return makeQueue(queuePort_); });
}

Servers::~Servers() {
    for (const pid_t process : processes_) {
        // A killed PostgreSQL would leave its shared memory behind.
        kill(process, process == databaseProcess_ ? SIGQUIT : SIGKILL);
        waitpid(process, nullptr, 0);
    }
    if (!folder_.empty()) {
        std::error_code ignored;
        std::filesystem::remove_all(folder_, ignored);
    }
}

bool Servers::areInstalled() {
    const std::vector<std::pair<std::string, std::string>> programs = {
        {kPostgres + "postgres", "postgresql"},
        {redisProgram(), "redis-server"},
        {kRabbit, "rabbitmq-server"}};
    for (const auto& [program, package] : programs) {
        if (access(program.c_str(), X_OK) != 0) {
            missing_ = package + " is not installed: run tests/setup/install test";
            return false;
        }
    }
    return true;
}

void Servers::start(const std::vector<std::string>& command, const std::string& user,
                    const std::vector<std::string>& environment) {
    const std::string log =
        folder_ + "/log-" + std::filesystem::path(command[0]).filename().string();
    const pid_t process = fork();
    if (process == 0) {
        for (const std::string& variable : environment) {
            putenv(const_cast<char*>(variable.c_str()));
        }
        become(user);
        becomeServer(command, log);
    }
    processes_.push_back(process);
}

void Servers::startDatabase() {
    databasePort_ = support::freePort();
    const std::string data = folder_ + "/postgres";
    start({kPostgres + "initdb", "-D", data, "-U", "shop", "-A", "trust", "-E", "UTF8",
           "--locale=C", "--no-sync"},
          "postgres");
    int state = 0;
    waitpid(processes_.back(), &state, 0);
    processes_.pop_back();
    if (state != 0) {
        throw std::runtime_error("initdb failed: see " + folder_);
    }
    start({kPostgres + "postgres", "-D", data, "-p", std::to_string(databasePort_), "-c",
           "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=", "-c", "fsync=off"},
          "postgres");
    databaseProcess_ = processes_.back();
}

void Servers::startRedis() {
    redisPort_ = support::freePort();
    start({redisProgram(), "--port", std::to_string(redisPort_), "--bind", "127.0.0.1", "--save",
           "", "--dir", folder_, "--requirepass", "secret"},
          "");
}

void Servers::startQueue() {
    queuePort_ = support::freePort();
    const std::string names = std::to_string(support::freePort());
    start({"/usr/bin/epmd", "-port", names, "-address", "127.0.0.1"}, "");
    // RUNNING_UNDER_SYSTEMD: the script becomes the server instead of staying its parent.
    start({kRabbit}, "",
          {"RUNNING_UNDER_SYSTEMD=true", "HOME=" + folder_, "ERL_EPMD_PORT=" + names,
           "RABBITMQ_NODENAME=shop@localhost", "RABBITMQ_NODE_IP_ADDRESS=127.0.0.1",
           "RABBITMQ_NODE_PORT=" + std::to_string(queuePort_),
           "RABBITMQ_DIST_PORT=" + std::to_string(support::freePort()),
           "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-kernel inet_dist_use_interface {127,0,0,1}",
           "RABBITMQ_MNESIA_BASE=" + folder_ + "/rabbit", "RABBITMQ_LOG_BASE=" + folder_,
           "RABBITMQ_PID_FILE=" + folder_ + "/rabbit.pid",
           "RABBITMQ_ENABLED_PLUGINS_FILE=" + folder_ + "/plugins", "RABBITMQ_CONFIG_FILE="});
}

uint16_t Servers::bucketPort() {
    if (bucketPort_ != 0 || !missing_.empty()) {
        return bucketPort_;
    }
    const auto found = e2e::run({STORE_SERVER, "s3"}, "", std::chrono::minutes(10));
    if (!found.ok()) {
        throw std::runtime_error("versitygw is missing: " + found.err);
    }
    bucketPort_ = support::freePort();
    const std::string address = "127.0.0.1:" + std::to_string(bucketPort_);
    std::filesystem::create_directories(bucketFolder());
    std::filesystem::create_directories(folder_ + "/attributes");
    start({found.out.substr(0, found.out.find('\n')), "--port", address, "--region", "auto",
           "--quiet", "posix", "--sidecar", folder_ + "/attributes", folder_ + "/buckets"},
          "", {"ROOT_ACCESS_KEY=shop", "ROOT_SECRET_KEY=secret"});
    waitUntil("versitygw", [this] { return HttpConnection(bucketPort_).connected(); });
    return bucketPort_;
}

std::string Servers::newDatabase() {
    const std::string name = "test" + std::to_string(++databases_);
    shop::Postgres(databaseUrl("postgres", databasePort_)).run("CREATE DATABASE " + name);
    return name;
}

void Servers::removeQueue() const {
    manageQueue(queuePort_, [](amqp_connection_state_t connection) {
        amqp_queue_delete(connection, 1, amqp_cstring_bytes("orders"), 0, 0);
    });
}

void Servers::empty() const {
    shop::Redis::at(redisUrl(redisPort_))->run({{"FLUSHALL"}});
    makeQueue(queuePort_);
}

}  // namespace test
