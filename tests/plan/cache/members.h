// Three cache members, each on its own loopback address. They run real Redis and Sentinel, started
// by the scripts that pods use. Members::missing() reports whether redis-server is absent.
#pragma once

#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "e2e/support/process.h"

namespace cache_test {

inline constexpr const char* kPassword = "0123456789abcdef";  // The application's password.

struct Settings {
    bool appendOnly = false;
    bool single = false;  // Runs only member 0, without a sentinel.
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
    void start(size_t place);  // Starts the member's sentinel and Redis.
    void startRedis(size_t place);
    void startSentinel(size_t place);
    void startProxy(size_t place);  // The proxy listens on the member's address.
    void killRedis(size_t place);   // Sends SIGKILL.
    void signalRedis(size_t place, int signal);
    void kill(size_t place);    // Kills the member's Redis and sentinel.
    void forget(size_t place);  // Deletes the member's folder.
    void age(size_t place);     // Backdates the member's files by an hour.
    void stop(size_t place);    // Stops the member gracefully, like a terminating pod.
    // Runs links.sh beside an always busy process, until the sentinel at `place` has new
    // connections to the sentinel at `other`.
    bool renewsLinks(size_t place, size_t other);
    // Gives the members new addresses but the same folders, as if the tier had been recreated.
    void move();
    // Members that start from now on run the Redis in this folder, as with another image.
    void useProgramsIn(const std::string& folder);

    // Members that start from now on have these settings.
    void reconfigure(Settings settings) { settings_ = std::move(settings); }

    // Runs redis-cli on a member with the application's login. Returns "" if Redis is down.
    std::string ask(size_t place, const std::vector<std::string>& words);
    // Like ask(), but as the administrator. Begin with "-p", "26379" to reach the sentinel.
    std::string admin(size_t place, const std::vector<std::string>& words);
    void fill(size_t place, const std::string& prefix, int keys);
    int keys(size_t place);

    int primary();  // Returns the primary on which it and all sentinels agree, or -1.
    bool settled(int inStep = 2);  // Waits for a primary with `inStep` replicas in sync.
    // Starts another application's primary at the address of a stopped member.
    void putStranger(size_t place);
    std::string log(size_t place) const;
    std::string address(size_t place) const;
    std::string folder(size_t place) const;

  private:
    std::vector<std::string> command(size_t place, const std::string& script) const;

    std::string root_;
    std::string network_;
    size_t first_ = 1;  // The host number of the first address in `network_`.
    Settings settings_;
    std::unique_ptr<e2e::Background> proxy_;
    std::array<std::unique_ptr<e2e::Background>, 3> redis_;
    std::array<std::unique_ptr<e2e::Background>, 3> sentinels_;
};

}  // namespace cache_test
