// The fixture for tests of the shop with real servers. Each test starts with an empty database,
// Redis and queue, each behind a Wire that the test can cut.
#pragma once

#include <gtest/gtest.h>

#include <functional>
#include <string>

#include "examples/servers.h"
#include "examples/wire.h"

namespace test {

class StoresTest : public testing::Test {
  protected:
    void SetUp() override;

    std::string databaseUrl() const { return test::databaseUrl(database_, databaseWire.port()); }
    std::string redisUrl() const { return test::redisUrl(redisWire.port()); }
    std::string queueUrl() const { return test::queueUrl(queueWire.port()); }

    // Polls until the condition is true. It allows a minute, because the machine may be busy.
    static bool becomes(const std::function<bool()>& isSo);

    Wire databaseWire{Servers::get().databasePort()};
    Wire redisWire{Servers::get().redisPort()};
    Wire queueWire{Servers::get().queuePort()};

  private:
    std::string database_;
};

}  // namespace test
