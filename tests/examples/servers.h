// PostgreSQL, Redis and RabbitMQ on loopback, started at first use and stopped when the tests exit.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace test {

class Servers {
  public:
    static Servers& get();
    Servers(const Servers&) = delete;
    Servers& operator=(const Servers&) = delete;
    ~Servers();

    // Returns why the servers cannot be used, as a reason to skip the test. Empty if they can.
    const std::string& missing() const { return missing_; }
    uint16_t databasePort() const { return databasePort_; }
    uint16_t redisPort() const { return redisPort_; }
    uint16_t queuePort() const { return queuePort_; }
    // Starts versitygw at the first call: bucket `uploads`, region `auto`, key `shop` with `secret`.
    uint16_t bucketPort();
    std::string bucketFolder() const { return folder_ + "/buckets/uploads"; }

    // Creates an empty database for one test and returns its name.
    std::string newDatabase();
    // Empties Redis and the queues `orders` and `pictures`.
    void empty() const;
    // Deletes the queue `orders` until the next test.
    void removeQueue() const;

  private:
    Servers();
    bool areInstalled();
    void startDatabase();
    void startRedis();
    void startQueue();
    void start(const std::vector<std::string>& command, const std::string& user,
               const std::vector<std::string>& environment = {});

    std::string missing_;
    std::string folder_;
    uint16_t databasePort_ = 0;
    uint16_t redisPort_ = 0;
    uint16_t queuePort_ = 0;
    uint16_t bucketPort_ = 0;
    int databases_ = 0;
    std::vector<pid_t> processes_;
    pid_t databaseProcess_ = 0;
};

std::string databaseUrl(const std::string& name, uint16_t port);
std::string redisUrl(uint16_t port);
std::string queueUrl(uint16_t port);

}  // namespace test
