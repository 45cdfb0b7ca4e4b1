#include "plan/cache/members.h"

#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <thread>

#include "support/files.h"

namespace cache_test {
namespace {

using namespace std::chrono_literals;

const std::string kLogin = std::string("REDISCLI_AUTH=") + kPassword;
const std::string kAdminPassword = "secret0of0admin";

// Tests run side by side.
std::string networkOf(int number) {
    return "127." + std::to_string(100 + number / 250 % 100) + "." + std::to_string(number % 250) +
           ".";
}

void end(std::unique_ptr<e2e::Background>& process) {
    if (process) {
        ::kill(-process->pid(), SIGKILL);
        process.reset();
    }
}

}  // namespace

bool Members::missing() {
    return !e2e::run({"redis-server", "--version"}).ok();
}

Members::Members(Settings settings)
    : network_(networkOf(getpid())), settings_(std::move(settings)) {
    char name[] = "/tmp/cache-XXXXXX";
    root_ = mkdtemp(name);
}

Members::~Members() {
    end(proxy_);
    for (size_t i = 0; i < redis_.size(); ++i) {
        kill(i);
    }
    std::filesystem::remove_all(root_);
}

std::string Members::address(size_t place) const {
    return network_ + std::to_string(place + first_);
}

std::string Members::folder(size_t place) const {
    return root_ + "/" + std::to_string(place);
}

std::vector<std::string> Members::command(size_t place, const std::string& script) const {
    std::vector<std::string> out{
        "/usr/bin/env",
        "POD=shop-redis-" + std::to_string(place),
        "MEMBERS=" + (settings_.single ? "" : address(0) + " " + address(1) + " " + address(2)),
        "SET=ns.shop-redis",
        kLogin,
        "BIND=" + address(place),
        "PROXY_ADDRESS=" + address(place),
        "TERMINATION_LOG=" + folder(place) + "/termination-log",
        "FOLDER=" + folder(place),
        "BINDING=" + root_ + "/binding",
        "MEMORY_MIB=64",
        "EVICTION=noeviction",
        std::string("APPEND_ONLY=") + (settings_.appendOnly ? "yes" : "no"),
        "PATIENCE=5"};
    if (settings_.separateLogins) {
        out.insert(out.end(), {"ADMIN_PASSWORD=" + kAdminPassword,
                               "REPLICATION_PASSWORD=secret0of0replication",
                               "SENTINEL_PASSWORD=secret0of0sentinel"});
    }
    out.insert(out.end(), settings_.environment.begin(), settings_.environment.end());
    out.insert(out.end(), {"/bin/sh", std::string(CACHE_SCRIPTS) + "/" + script});
    return out;
}

void Members::useProgramsIn(const std::string& folder) {
    settings_.environment.push_back("PATH=" + folder + ":/usr/bin:/bin");
}

void Members::start() {
    for (size_t i = 0; i < redis_.size(); ++i) {
        start(i);
    }
}

void Members::start(size_t place) {
    startSentinel(place);
    startRedis(place);
}

void Members::startSentinel(size_t place) {
    std::filesystem::create_directories(folder(place));
    sentinels_.at(place) = std::make_unique<e2e::Background>(command(place, "sentinel.sh"),
                                                             folder(place) + "/sentinel.log");
}

void Members::startRedis(size_t place) {
    std::filesystem::create_directories(folder(place));
    redis_.at(place) =
        std::make_unique<e2e::Background>(command(place, "redis.sh"), folder(place) + "/redis.log");
}

void Members::startProxy(size_t place) {
    auto config = support::contentOf(std::string(CACHE_SCRIPTS) + "/haproxy.cfg");
    const std::string own = "127.0.0.1";
    config.replace(config.find(own), own.size(), address(place));
    std::ofstream(root_ + "/haproxy.cfg") << config;
    auto argv = command(place, "");
    argv.resize(argv.size() - 2);
    for (size_t i = 0; i < redis_.size(); ++i) {
        argv.push_back("MEMBER" + std::to_string(i) + "=" + address(i));
    }
    argv.emplace_back(settings_.separateLogins ? "CHECK_USER=replication" : "CHECK_USER=default");
    argv.push_back(std::string("CHECK_PASSWORD=") +
                   (settings_.separateLogins ? "secret0of0replication" : kPassword));
    const char* chosen = std::getenv("SCALABLEAPP_HAPROXY");
    argv.insert(argv.end(), {chosen != nullptr ? chosen : "/usr/sbin/haproxy", "-db", "-f",
                             root_ + "/haproxy.cfg"});
    proxy_ = std::make_unique<e2e::Background>(argv, folder(place) + "/proxy.log");
}

void Members::killRedis(size_t place) {
    end(redis_.at(place));
}

void Members::signalRedis(size_t place, int signal) {
    ::kill(-redis_.at(place)->pid(), signal);
}

void Members::kill(size_t place) {
    end(redis_.at(place));
    end(sentinels_.at(place));
}

void Members::forget(size_t place) {
    std::filesystem::remove_all(folder(place));
}

void Members::age(size_t place) {
    auto before = std::filesystem::file_time_type::clock::now() - 1h;
    for (const auto& file :
         std::filesystem::directory_iterator(folder(place) + "/redis/appendonlydir")) {
        std::filesystem::last_write_time(file, before);
    }
}

void Members::stop(size_t place) {
    end(sentinels_.at(place));
    e2e::run(command(place, "stop.sh"));
    redis_.at(place).reset();
}

bool Members::renewsLinks(size_t place, size_t other) {
    auto name = " name=sentinel-" + admin(place, {"-p", "26379", "sentinel", "myid"}).substr(0, 8);
    auto links = [&] {
        std::set<std::string> out;
        std::istringstream lines(admin(other, {"-p", "26379", "client", "list"}));
        for (std::string line; std::getline(lines, line);) {
            if (line.find(name) != std::string::npos) {
                out.insert(line.substr(0, line.find(' ')));
            }
        }
        return out;
    };
    auto before = links();
    auto argv = command(place, "links.sh");
    argv.insert(argv.begin(), {"/bin/sh", "-c", "\"$@\" & while :; do :; done", "busy"});
    auto busy = std::make_unique<e2e::Background>(argv, folder(place) + "/links.log");
    bool renewed = false;
    for (int i = 0; i < 300 && !before.empty() && !renewed; ++i) {
        std::this_thread::sleep_for(100ms);
        auto now = links();
        renewed = !now.empty() && std::none_of(now.begin(), now.end(), [&](const auto& link) {
            return before.contains(link);
        });
    }
    end(busy);
    return renewed;
}

void Members::move() {
    first_ += 10;
}

void Members::putStranger(size_t place) {
    redis_.at(place) = std::make_unique<e2e::Background>(
        std::vector<std::string>{"redis-server", "--bind", address(place), "--save", "",
                                 "--requirepass", "another", "--dir", root_},
        root_ + "/stranger.log");
}

std::string Members::ask(size_t place, const std::vector<std::string>& words) {
    std::vector<std::string> argv{"/usr/bin/env", kLogin, "timeout",     "2",
                                  "redis-cli",    "-h",   address(place)};
    argv.insert(argv.end(), words.begin(), words.end());
    return e2e::run(argv).out;
}

std::string Members::admin(size_t place, const std::vector<std::string>& words) {
    if (!settings_.separateLogins) {
        return ask(place, words);
    }
    std::vector<std::string> argv{"/usr/bin/env", "REDISCLI_AUTH=" + kAdminPassword,
                                  "timeout",      "2",
                                  "redis-cli",    "--user",
                                  "admin",        "-h",
                                  address(place)};
    argv.insert(argv.end(), words.begin(), words.end());
    return e2e::run(argv).out;
}

void Members::fill(size_t place, const std::string& prefix, int keys) {
    ask(place, {"eval", "for i=1,ARGV[2] do redis.call('set',ARGV[1]..i,i) end", "0", prefix,
                std::to_string(keys)});
}

int Members::keys(size_t place) {
    auto text = ask(place, {"dbsize"});
    return text.empty() || text[0] < '0' || text[0] > '9' ? -1 : std::stoi(text);
}

int Members::primary() {
    int out = -1;
    for (size_t i = 0; i < redis_.size(); ++i) {
        if (!sentinels_.at(i)) {
            continue;
        }
        std::istringstream named(
            ask(i, {"-p", "26379", "sentinel", "get-master-addr-by-name", "ns.shop-redis"}));
        std::string who;
        named >> who;
        for (int place = 0; place < 3; ++place) {
            if (who == address(static_cast<size_t>(place))) {
                if (out >= 0 && out != place) {
                    return -1;
                }
                out = place;
            }
        }
    }
    bool leads = out >= 0 && ask(static_cast<size_t>(out), {"role"}).rfind("master", 0) == 0;
    return leads ? out : -1;
}

bool Members::settled(int inStep) {
    for (auto end = std::chrono::steady_clock::now() + 60s; std::chrono::steady_clock::now() < end;
         std::this_thread::sleep_for(100ms)) {
        int leader = primary();
        if (leader < 0) {
            continue;
        }
        int replicas = 0;
        for (size_t i = 0; i < redis_.size(); ++i) {
            replicas +=
                ask(i, {"info", "replication"}).find("master_link_status:up") != std::string::npos
                    ? 1
                    : 0;
        }
        if (replicas == inStep) {
            return true;
        }
    }
    return false;
}

std::string Members::log(size_t place) const {
    return support::contentOf(folder(place) + "/redis.log") +
           support::contentOf(folder(place) + "/sentinel.log") +
           support::contentOf(folder(place) + "/proxy.log");
}

}  // namespace cache_test
