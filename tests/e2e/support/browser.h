// A person at the shop's page, played by headless Chromium on a node of the local cluster.
//
//   EXPECT_TRUE(buysInBrowser(power({"netns", "kn1"}).out, clusterIp));
#pragma once

#include <gtest/gtest.h>

#include <string>

namespace e2e {

// The shop needs every tier and a ZONE. shop_page.py has the steps.
[[nodiscard]] testing::AssertionResult buysInBrowser(const std::string& netns,
                                                     const std::string& address);

// The shop needs a bucket behind its load balancer. shop_picture.py has the steps.
[[nodiscard]] testing::AssertionResult uploadsInBrowser(const std::string& netns,
                                                        const std::string& address);

}  // namespace e2e
