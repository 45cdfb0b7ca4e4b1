// The tests run on the servers that users get, and an image's tag is its real version.
#include <gmock/gmock.h>

#include <cstdlib>

#include "api/default_images.h"
#include "e2e/support/cluster.h"

namespace {

using namespace e2e;

struct Server {
    std::string name;
    const char* variable;
    const char* versionCommand;
    const char* byDefault;
};

std::string tagOf(const std::string& image) {
    return image.substr(image.find(':') + 1);
}

// "4.3.6": {4, 3}. PostgreSQL's second number is its patch level.
std::pair<int, int> seriesOf(const std::string& image) {
    const auto tag = tagOf(image);
    return {std::stoi(tag),
            image.starts_with("postgres:") ? 0 : std::stoi(tag.substr(tag.find('.') + 1))};
}

class ServerVersions : public ClusterTest {};

TEST_F(ServerVersions, AreThoseOfTheirTagsAndNoOlderThanTheDefaults) {
    if (!havePower()) {
        GTEST_SKIP() << "about the images of the local cluster";
    }
    const auto flags = cluster({"-n", kSystemNamespace, "get", "deployment", "scalableapp-operator",
                                "-o", "jsonpath={.spec.template.spec.containers[0].args}"})
                           .out;
    for (const auto& server :
         {Server{"postgres", "POSTGRES_IMAGE", "postgres --version", api::kPostgresImage},
          Server{"redis", "REDIS_IMAGE", "redis-server --version", api::kRedisImage},
          Server{"rabbitmq", "RABBITMQ_IMAGE", "rabbitmqctl version", api::kRabbitmqImage},
          Server{"haproxy", "HAPROXY_IMAGE", "haproxy -v", api::kHaproxyImage},
          Server{"nginx", "NGINX_IMAGE", "nginx -v", api::kNginxImage}}) {
        const char* image = std::getenv(server.variable);
        ASSERT_NE(image, nullptr) << server.variable;
        EXPECT_THAT(flags, testing::HasSubstr("--" + server.name + "-image=" + image));
        EXPECT_GE(seriesOf(image), seriesOf(server.byDefault)) << image;
        apply("apiVersion: v1\nkind: Pod\nmetadata: {name: " + server.name + R"(}
spec:
  restartPolicy: Never
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: version
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    image: )" +
              image + "\n    command: [sh, -c, " + server.versionCommand + "]\n");
        ASSERT_TRUE(eventually(90s, server.name + " has printed its version", [&] {
            return field("pod", server.name, "/status/phase") == "Succeeded";
        }));
        EXPECT_THAT(kubectl({"logs", server.name}).out,
                    testing::ContainsRegex("(^|[^0-9.])" + tagOf(image) + "[^0-9.]"));
    }
}

}  // namespace
