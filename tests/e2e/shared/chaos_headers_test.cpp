// What the API server accepts as the request headers of a chaos experiment.
#include "e2e/support/cluster.h"

namespace {

class ChaosHeaders : public e2e::ClusterTest {
  protected:
    e2e::RunResult validate(const std::string& load) const {
        return kubectl({"create", "--dry-run=server", "-f", "-"},
                       "apiVersion: scalableapp.dev/v1alpha1\nkind: ChaosExperiment\n"
                       "metadata: {name: kill}\n"
                       "spec: {app: shop, fault: {type: PodKill}, load: {" +
                           load + "}}\n");
    }
};

TEST_F(ChaosHeaders, BadOnesAreRefusedWithTheRemedy) {
    for (const char* load : {"host: 'shop.example.com:8443'", "host: '[::1]'",
                             "headers: [{name: X-Note, value: 'a: $(b), é'}]"}) {
        auto result = validate(load);
        EXPECT_TRUE(result.ok()) << result.err;
    }
    for (const auto& [load, remedy] : std::vector<std::pair<std::string, std::string>>{
             {"host: 'http://shop/'", "must be a host name"},
             {R"(host: "shop\n")", "must be a host name"},
             {"headers: [{name: HOST, value: shop}]", "set `load.host` instead"},
             {"headers: [{name: 'A: b', value: c}]", "may only contain letters"},
             {"headers: [{name: Content-Length, value: '5'}]", "remove the header"},
             {R"(headers: [{name: A, value: "b\r\nC: d"}])", "may not contain line breaks"}}) {
        auto result = validate(load);
        EXPECT_NE(result.err.find(remedy), std::string::npos) << load << ": " << result.err;
    }
}

}  // namespace
