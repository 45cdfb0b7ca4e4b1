// Three members of a cache on loopback, each with its own address: real Redis and Sentinel, started by
// the scripts that pods run.
//
//   Members members;
//   members.start();                       // all three
//   ASSERT_TRUE(members.settled());        // one leads, two are in step
//   members.kill(0);
//
// Needs redis-server; Members::missing() says so.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "e2e/support/process.h"

namespace cache_test {

inline constexpr const char* kPassword = "0123456789abcdef";  // of the application

struct Settings {
    bool appendOnly = false;
    bool single = false;  // member 0 alone, without a sentinel
    bool separateLogins = true;
    std::vector<std::string> environment = {};  // "NAME=value"
};

class Members {
  public:
    static bool missing();

    explicit Members(Settings settings = {});
    ~Members();
    Members(const Members&) = delete;
    Members& operator=(const Members&) = delete;

    void start();
    void start(size_t place);  // sentinel and Redis
    void startRedis(size_t place);
    void startSentinel(size_t place);
    void startProxy(size_t place);  // its ports are at the member's address
    void killRedis(size_t place);   // by SIGKILL
    void signalRedis(size_t place, int signal);
    void kill(size_t place);    // the sentinel too
    void forget(size_t place);  // deletes its folder
    void age(size_t place);     // what it has on the disk was written an hour ago
    void stop(size_t place);    // as a pod is told to go
    // Runs links.sh beside a process that never rests, until the sentinel of the member has new
    // connections to the sentinel of another one.
    bool renewsLinks(size_t place, size_t other);
    // As if the tier had been removed and come back: other addresses for the same folders.
    void move();
    // Members that start from now on run the Redis in this folder, as with another image.
    void useProgramsIn(const std::string& folder);

    // Members that start from now on have these settings.
    void reconfigure(Settings settings) { settings_ = std::move(settings); }

    // Of the Redis that clients see; "" when there is none.
    std::string ask(size_t place, const std::vector<std::string>& words);
    // The same as the administrator. "-p", "26379" before the words asks the sentinel.
    std::string admin(size_t place, const std::vector<std::string>& words);
    void fill(size_t place, const std::string& prefix, int keys);
    int keys(size_t place);

    int primary();  // the one that all sentinels name and that says so itself; -1: none
    bool settled(int inStep = 2);  // waits for it
    // Another application's primary at the address of this member, which is away.
    void putStranger(size_t place);
    std::string log(size_t place) const;
    std::string address(size_t place) const;
    std::string folder(size_t place) const;

  private:
    std::vector<std::string> command(size_t place, const std::string& script) const;

    std::string root_;
    std::string network_;
    size_t first_ = 1;  // of the addresses in it
    Settings settings_;
    std::unique_ptr<e2e::Background> proxy_;
    std::array<std::unique_ptr<e2e::Background>, 3> redis_;
    std::array<std::unique_ptr<e2e::Background>, 3> sentinels_;
};

}  // namespace cache_test
