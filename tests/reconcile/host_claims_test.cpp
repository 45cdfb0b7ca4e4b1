#include "reconcile/host_claims.h"

#include <gmock/gmock.h>

namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::Pair;

TEST(HostClaims, NameTheOtherApplicationsOfTheNamespaceUntilTheyLetGo) {
    const kube::ObjectKey shop{"blue", "shop"};
    const kube::ObjectKey restored{"blue", "shop-restored"};
    reconcile::HostClaims claims;
    EXPECT_THAT(claims.update(shop, {"a.example", "b.example"}), IsEmpty());
    EXPECT_THAT(claims.update({"red", "shop"}, {"a.example"}), IsEmpty());
    EXPECT_THAT(claims.update(restored, {"b.example"}), ElementsAre(shop, restored));
    EXPECT_THAT(claims.update(restored, {"b.example"}), IsEmpty());
    EXPECT_THAT(claims.sharedBy(shop),
                ElementsAre(Pair("b.example", ElementsAre("shop-restored"))));
    EXPECT_THAT(claims.update(shop, {}), ElementsAre(shop, restored));
    EXPECT_THAT(claims.sharedBy(restored), IsEmpty());
}

TEST(HostClaims, LeaveOutAHostThatIsSharedOnPurpose) {
    auto app = base::parseJson(R"({"spec": {"loadBalancer":
        {"exposure": "Gateway", "host": "a.example", "hosts": ["b.example"]}}})")
                   .value();
    EXPECT_THAT(reconcile::claimedHosts(app), ElementsAre("a.example", "b.example"));
    app["metadata"]["annotations"]["scalableapp.dev/shared-host"] = "true";
    EXPECT_THAT(reconcile::claimedHosts(app), IsEmpty());
}

}  // namespace
