#include "reconcile/passwords.h"

#include <gtest/gtest.h>

namespace {

// Running servers have these passwords: another derivation would lock the operator out. The value
// was computed with Python's hmac module.
TEST(Passwords, KeepTheirDerivation) {
    reconcile::Passwords passwords([](const std::stop_token&) { return std::string("a2V5"); });
    EXPECT_EQ(*passwords.fill("operator:${password:patroni}@", {"ns", "shop"}, {}),
              "operator:c2mzz5xTZ7lEZpa3Ez7nA2PmGCjKHm2m@");
}

TEST(Passwords, KeepTheirDerivationWithASalt) {
    reconcile::Passwords passwords(
        [](const std::stop_token&) { return std::string("a2V5"); },
        [](const kube::ObjectKey&, const std::stop_token&) { return std::string("salt"); });
    EXPECT_EQ(*passwords.password({"ns", "shop"}, "patroni", {}),
              "KaegRxCPEp85zvLg6gvlU49heHTSiycB");
}

}  // namespace
