// The own bucket behind a real HAProxy and a real nginx.
#include <list>
#include <thread>

#include "plan/edge.h"
#include "plan/overload/queueing.h"
#include "plan/overload/s3_server.h"

namespace bucket_test {
namespace {

using namespace plan_test;
using namespace std::chrono_literals;
using testing::HasSubstr;

std::string putHead(const std::string& path, const std::string& host = "shop") {
    return "PUT " + signedLink("PUT", path, host) + " HTTP/1.1\r\nHost: " + host + "\r\n";
}

int store(int port, const std::string& head, const std::string& body) {
    const Upload upload(port, head, body.size());
    upload.write(body);
    return upload.status();
}

class BucketInHaproxy : public Queueing {
  protected:
    static plan::HaproxyModel withBucketAt(int port) {
        auto out = withBreaker(queueing());
        out.resilience.timeoutSeconds = 1;
        out.bucket =
            plan::HaproxyBucket{.path = "/uploads", .address = "127.0.0.1:" + std::to_string(port)};
        return out;
    }

    static plan::NginxModel cachingEverything() {
        plan::NginxModel out{.app = "shop", .webHost = "127.0.0.1", .bucketPath = "/uploads"};
        out.cdn = *app(R"({"image":"shop:1"})", R"({"cdn":{"paths":[
            {"match":"/*","ttlSeconds":60,"cacheKey":{"query":[]}}]}})")
                       .cdn;
        return out;
    }
};

INSTANTIATE_TEST_SUITE_P(With, BucketInHaproxy, everyWay(), nameOfWay);

TEST_P(BucketInHaproxy, SignedLinksAndFormsWorkAlsoThroughAnEdge) {
    const S3Server s3;
    EXPECT_EQ(haproxyRefuses(plan::haproxyConfig(withBucketAt(s3.port()))), "");
    const Balancer balancer(withBucketAt(s3.port()), {{"web", pods(1)}});
    const EdgeProcess edge(cachingEverything(), balancer.port());
    for (const int port : {balancer.port(), edge.port()}) {
        const auto name = std::to_string(port);
        const auto path = "/uploads/" + name + "/a%20b%2Bc%25d..%C3%A4.html";
        EXPECT_EQ(store(port, putHead(path, "shop.example:8443"), "<script>"), 200);
        EXPECT_EQ(s3.content("uploads/" + name + "/a b+c%d..ä.html"), "<script>");
        const auto file = ask(port, {.path = signedLink("GET", path)});
        EXPECT_EQ(file.body, "<script>");
        EXPECT_EQ(file.header("x-content-type-options"), "nosniff");
        EXPECT_EQ(file.header("content-security-policy"), "sandbox");
        const auto withoutSignature = ask(port, {.path = path});
        EXPECT_EQ(withoutSignature.status, 403) << "also right after a signed request";
        EXPECT_EQ(withoutSignature.header("content-security-policy"), "sandbox");
        EXPECT_EQ(store(port, std::string("POST /uploads HTTP/1.1\r\nHost: shop\r\n") + kFormType,
                        signedForm("form-" + name, "posted")),
                  204);
        EXPECT_EQ(s3.content("uploads/form-" + name), "posted");
    }
    const std::string large(size_t{32} << 20, 'x');
    EXPECT_EQ(store(edge.port(), putHead("/uploads/large"), large), 200);
    EXPECT_EQ(s3.content("uploads/large").size(), large.size());
    EXPECT_EQ(hits(), 0);
    EXPECT_EQ(edge.get("/page").header("content-security-policy"), "");
    EXPECT_EQ(edge.get("/page").header("x-cache"), "HIT");
}

TEST_P(BucketInHaproxy, EdgesCacheOnlyAnonymousDownloadsOfPublicFiles) {
    Pod bucket("bucket");
    Pod fallback("fallback");
    const Balancer balancer(withBucketAt(bucket.port()), {{"web", pods(1)}});
    auto nginx = cachingEverything();
    nginx.publicPrefixes = {"media/"};
    nginx.cdn.origins.push_back({.name = "fallback", .host = "127.0.0.1", .port = fallback.port()});
    const EdgeProcess edge(nginx, balancer.port());
    EXPECT_EQ(edge.get("/uploads/media/a.png").body, "bucket");
    const auto cached = edge.get("/uploads/media/a.png");
    EXPECT_EQ(cached.header("x-cache"), "HIT");
    EXPECT_EQ(cached.header("content-security-policy"), "sandbox");
    bucket.status = 503;
    for (const char* path :
         {"/uploads/media/a.png?X-Amz-Signature=1", "/uploads/a.png", "/uploads/media2/a.png"}) {
        EXPECT_EQ(edge.get(path).header("x-cache"), "PASS") << path;
        EXPECT_EQ(bucket.requests().back().target, path);
    }
    EXPECT_EQ(ask(edge.port(), {.path = "/uploads/media/a.png",
                                .headers = "Authorization: AWS4-HMAC-SHA256 a\r\n"})
                  .status,
              503);
    EXPECT_EQ(fallback.hits(), 0);
}

TEST_P(BucketInHaproxy, NothingButTheBucketIsReached) {
    Pod bucket("bucket");
    const Balancer balancer(withBucketAt(bucket.port()), {{"web", pods(1)}});
    for (const char* path : {"/uploads", "/uploads/", "/uploads?list-type=2", "/uploads/a%2Fb",
                             "/uploads/..a/b../...", "/uploads/a?b=/../", "/uploads//a"}) {
        EXPECT_EQ(balancer.get(path).body, "bucket") << path;
        EXPECT_EQ(bucket.requests().back().target, path);
    }
    const int reached = bucket.hits();
    for (const char* path : {"/", "/uploads2", "/uploads.json", "/Uploads/a", "//uploads/a",
                             "/uploads%2F..%2Fother", "/other/a", "/_health", "/a/../uploads/a"}) {
        EXPECT_EQ(balancer.get(path).body, "p1") << path;
    }
    for (const char* path :
         {"/uploads/../other/a", "/uploads/..", "/uploads/..?a", "/uploads/./a",
          "/uploads/%2e%2E/other", "/uploads/.%2e%2Fother", "/uploads/..#a",
          "/uploads/a%2f..%2f..%2fother", "/uploads/..%5Cother", "/uploads/..\\other"}) {
        EXPECT_EQ(balancer.get(path).status, 400) << path;
    }
    EXPECT_EQ(balancer.get("/uploads/create", "PATCH").status, 405);
    EXPECT_EQ(bucket.hits(), reached);
}

TEST_P(BucketInHaproxy, SlowUploadsTakeNoSlotAndHaveNoTimeout) {
    const S3Server s3;
    const Balancer balancer(withBucketAt(s3.port()), {{"web", pods(1)}});
    const EdgeProcess edge(cachingEverything(), balancer.port());
    const std::string half(50000, 'a');  // an edge buffers a body below 10 kB
    std::list<Upload> uploads;
    for (int i = 0; i < 12; ++i) {
        uploads.emplace_back(edge.port(), putHead("/uploads/" + std::to_string(i)), 2 * half.size())
            .write(half);
    }
    ASSERT_TRUE(soon([&] {
        return balancer.admin("/metrics?scope=backend")
                   .body.find("current_sessions{proxy=\"bucket\"} 12") != std::string::npos;
    })) << "the edge does not wait for the whole body";
    EXPECT_EQ(balancer.get("/").body, "p1");
    EXPECT_TRUE(soon([&] { return loadOf(balancer) == plan::LoadReport{}; }));
    std::this_thread::sleep_for(1500ms);  // past timeoutSeconds
    for (const auto& upload : uploads) {
        upload.write(half);
        EXPECT_EQ(upload.status(), 200);
    }
    EXPECT_EQ(s3.content("uploads/11"), half + half);
}

TEST_P(BucketInHaproxy, ItsErrorsAreNotRetriedAndAreNotThoseOfTheWebTier) {
    Pod bucket("bucket");
    auto released = withBucketAt(bucket.port());
    released.canary = canary();
    const Balancer balancer(released, {{"web", pods(1)}, {"canary", pods(1)}});
    sendAllToCanary(balancer);
    for (int i = 0; i < 20; ++i) {
        bucket.status = i % 2 == 0 ? 503 : 0;
        EXPECT_EQ(balancer.get("/uploads/a.png").status, i % 2 == 0 ? 503 : 502);
    }
    EXPECT_EQ(bucket.hits(), 20);
    EXPECT_EQ(shareOf(balancer).ofNew, plan::VisitorCounts{});
    EXPECT_EQ(balancer.get("/").status, 200);
    EXPECT_THAT(balancer.admin("/circuit").body, HasSubstr("opened_total 0\n"));
    plan::Counts counts;
    EXPECT_TRUE(soon([&] {
        counts = countsOf(balancer);
        return counts["answered"] == 1 && counts["failed"] == 20 && counts["bucketFailed"] == 20;
    })) << testing::PrintToString(counts);
    EXPECT_FALSE(plan::hasHighErrorRate(counts));
    EXPECT_TRUE(
        plan::hasHighErrorRate({{"answered", 996}, {"failed", 3}, {"bucketAnswered", 990}}));
}

TEST_P(BucketInHaproxy, ItIsServedWhileTheBreakerIsOpen) {
    Pod bucket("bucket");
    const Balancer balancer(withBucketAt(bucket.port()), {{"web", pods(1)}});
    pod(0).status = 500;
    for (int i = 0; i < 12; ++i) {
        balancer.get("/");
    }
    ASSERT_TRUE(balancer.circuitBecomes(2));
    EXPECT_EQ(balancer.get("/uploads/a").body, "bucket");
}

TEST_P(BucketInHaproxy, WhileItIsDownNoUploadSucceedsAndNoOtherOriginIsAsked) {
    const OwnPort nobody;
    Pod fallback("fallback");
    const Balancer balancer(withBucketAt(nobody), {{"web", pods(1)}});
    auto nginx = cachingEverything();
    nginx.cdn.origins.push_back({.name = "fallback", .host = "127.0.0.1", .port = fallback.port()});
    const EdgeProcess edge(nginx, balancer.port());
    const auto download = send(edge.port(), {.path = "/uploads/a?X-Amz-Signature=1"});
    EXPECT_EQ(balancer.get("/uploads/a", "PUT").status, 503);
    EXPECT_EQ(download.get().status, 503);
    EXPECT_EQ(fallback.hits(), 0);
}

}  // namespace
}  // namespace bucket_test
