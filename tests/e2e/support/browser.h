// Drives the shop's page with headless Chromium, from a node of the local cluster.
#pragma once

#include <gtest/gtest.h>

#include <string>

namespace e2e {

// Makes a purchase by the steps in shop_page.py. The shop needs every tier and a ZONE variable.
[[nodiscard]] testing::AssertionResult buysInBrowser(const std::string& netns,
                                                     const std::string& address);

// Uploads a picture by the steps in shop_picture.py. The shop needs a bucket behind its balancer.
[[nodiscard]] testing::AssertionResult uploadsInBrowser(const std::string& netns,
                                                        const std::string& address);

}  // namespace e2e
