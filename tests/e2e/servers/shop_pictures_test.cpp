// examples/bucket.yaml in a browser: a direct upload through the load balancer, and its thumbnail.
#include <fstream>
#include <iterator>

#include "e2e/support/browser.h"
#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

class ShopPictures : public ClusterTest {};

TEST_F(ShopPictures, ThePageShowsTheThumbnailOfAnUpload) {
    if (!havePower()) {
        GTEST_SKIP() << "the browser needs a node of the local cluster";
    }
    std::ifstream in(E2E_EXAMPLES "/bucket.yaml");
    std::string manifest{std::istreambuf_iterator<char>(in), {}};
    const std::string image = "image: shop:1";
    apply(manifest.replace(manifest.find(image), image.size(), "image: " + shopImage()));
    ASSERT_TRUE(becomesReady("shop", 240s));

    EXPECT_TRUE(
        uploadsInBrowser(power({"netns", "kn1"}).out, field("service", "shop", "/spec/clusterIP")));
    const auto files = kubectl({"exec", "shop-pg-0", "-c", "postgres", "--", "psql", "app", "-Atc",
                                "select state from pictures order by added_at"});
    EXPECT_EQ(files.out, "ready\nrefused\n") << files.err;
}

}  // namespace
