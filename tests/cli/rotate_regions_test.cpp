// `rotate` with two regions, which are the namespaces east and west of a stub API server.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>

#include "cli/servers/rotation.h"
#include "e2e/support/process.h"
#include "kube/encoding.h"
#include "support/http_stub.h"

namespace rotate_regions_test {
namespace {

using base::Json;
using testing::HasSubstr;

Json objectIn(const std::string& region, const std::string& name, const std::string& text) {
    Json out = *base::parseJson(text);
    out["metadata"] = {
        {"name", name}, {"namespace", region}, {"uid", name}, {"resourceVersion", "1"}};
    return out;
}

Json listWith(const Json& item) {
    return {{"metadata", {{"resourceVersion", "1"}}}, {"items", Json::array({item})}};
}

class RotateInRegions : public testing::Test {
  protected:
    RotateInRegions() {
        std::string name = testing::TempDir() + "scalableapp-rotate-XXXXXX";
        folder_ = mkdtemp(name.data());
        std::ofstream(folder_ + "/config")
            << "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
               "contexts: [{name: c, context: {cluster: c, user: u}}]\n"
               "users: [{name: u, user: {}}]\n"
               "clusters: [{name: c, cluster: {server: '"
            << server_.url() << "'}}]\n";
        std::ofstream(folder_ + "/kubectl")
            << "#!/bin/sh\ncase \"$*\" in *pg-west*) region=west ;; *) region=east ;; esac\n"
            << "exec /bin/cat " << folder_ << "/$region\n";
        std::filesystem::permissions(folder_ + "/kubectl", std::filesystem::perms::owner_all);
        begin();
    }
    ~RotateInRegions() override { std::filesystem::remove_all(folder_); }

    // The API server refuses the write with this number, counted from 1.
    void begin(int refusedWrite = 0) {
        const std::lock_guard lock(mutex_);
        untilRefusal_ = refusedWrite;
        for (const std::string region : {"east", "west"}) {
            secrets_[region] =
                objectIn(region, "shop-database", R"({"apiVersion":"v1","kind":"Secret"})");
            secrets_[region]["data"] = {{"username", kube::base64Encode("app")},
                                        {"password", kube::base64Encode("leaked")}};
            ofClients_[region] = "app leaked";
            std::ofstream(folder_ + "/" + region) << "\n";
        }
    }

    e2e::RunResult rotate(const std::string& own, const std::string& peer, int seconds = 60) const {
        std::vector<std::string> argv{"/usr/bin/env", "PATH=" + folder_, KUBECTL_SCALABLEAPP,
                                      "rotate", "shop"};
        argv.insert(argv.end(), {"--kubeconfig", folder_ + "/config", "-n", own, "--timeout",
                                 std::to_string(seconds)});
        if (!peer.empty()) {
            argv.insert(argv.end(), {"--peer-namespace", peer});
        }
        auto done = e2e::run(argv, "");
        const std::lock_guard lock(mutex_);  // orders the server's writes before the test's reads
        return done;
    }

    std::string valueIn(const std::string& region, const std::string& key) const {
        return kube::base64Decode(base::textAt(secrets_.at(region), "/data/" + key)).value_or("");
    }

    std::string loginIn(const std::string& region) const {
        return valueIn(region, "username") + " " + valueIn(region, "password");
    }

    // Those that the database has while this region is the primary.
    std::string acceptedBy(const std::string& region) const {
        const auto both = valueIn(region, "rotation");
        return both.empty() ? loginIn(region) : both.substr(both.find('\n'));
    }

    void followSecrets() const {
        for (const auto& [region, secret] : secrets_) {
            if (region == "east" || (replicates_ && acceptedBy("east") == acceptedBy("west"))) {
                std::ofstream(folder_ + "/" + region) << cli::rotationStep(secret) << "\n";
            }
            for (const auto& [clients, login] : ofClients_) {
                EXPECT_THAT(acceptedBy(region), HasSubstr(login)) << "running pods in " << clients;
                EXPECT_THAT(acceptedBy(region), HasSubstr(loginIn(clients))) << "new pods";
            }
        }
    }

    Json applicationIn(const std::string& region) const {
        Json out = objectIn(region, "shop", R"({"apiVersion":"scalableapp.dev/v1alpha1",
            "kind":"ScalableApp","status":{"conditions":[{"type":"RegionsInSync"}]},
            "spec":{"web":{"image":"shop:1"},"database":{},"loadBalancer":{"algorithm":"RoundRobin"},
                    "geo":{"primary":{"region":"east"},"regions":[
                {"name":"east","database":"db.east.example:5432","web":"https://east.example"},
                {"name":"west","database":"db.west.example:5432","web":"https://west.example"}]}}})");
        out["spec"]["geo"]["region"] = region;
        out["status"]["conditions"][0]["status"] = inSync_ ? "True" : "False";
        return out;
    }

    // Null: not found.
    Json answerTo(const support::StubRequest& request) {
        const std::lock_guard lock(mutex_);
        const auto names = [&](const char* part) {
            return request.target.find(part) != std::string::npos;
        };
        const std::string region = names("/west/") ? "west" : "east";
        const bool writes = request.method == "PATCH";
        if (names("/pods")) {
            const Json pod = objectIn(region, "pg-" + region, R"({"apiVersion":"v1","kind":"Pod",
                "spec":{},"status":{"conditions":[{"type":"Ready","status":"True"}]}})");
            return writes ? pod : listWith(pod);
        }
        if (names("/configmaps")) {
            if (request.method == "POST" && takesRecords_) {
                records_[region] = base::textAt(*base::parseJson(request.body), "/metadata/name");
            }
            return records_.contains(region) ? objectIn(region, records_[region],
                                                        R"({"apiVersion":"v1","kind":"ConfigMap"})")
                                             : Json();
        }
        if (writes && --untilRefusal_ == 0) {
            return nullptr;
        }
        if (names("/deployments")) {
            const Json web =
                objectIn(region, "shop-web", R"({"apiVersion":"apps/v1","kind":"Deployment"})");
            if (writes) {
                ofClients_[region] = loginIn(region);
            }
            return writes ? web : listWith(web);
        }
        if (names("/secrets/shop-database")) {
            if (writes) {
                secrets_[region].merge_patch(*base::parseJson(request.body));
                followSecrets();
            }
            return secrets_[region];
        }
        return names("/scalableapps/shop") ? applicationIn(region) : Json();
    }

    mutable std::mutex mutex_;
    std::string folder_;
    std::map<std::string, Json> secrets_;
    std::map<std::string, std::string> ofClients_;
    std::map<std::string, std::string> records_;  // the ConfigMap's name, by region
    std::atomic<bool> takesRecords_ = true;
    int untilRefusal_ = 0;
    std::atomic<bool> inSync_ = true;
    std::atomic<bool> replicates_ = true;
    support::HttpStub server_{
        [this](const support::StubRequest& request, support::StubReply& reply) {
            const Json found = answerTo(request);
            reply.send(found.is_null() ? 404 : 200, found.is_null() ? "{}" : base::dumpJson(found));
        }};
};

TEST_F(RotateInRegions, EveryLoginWorksThroughoutAndAnyInterruptionIsFinished) {
    constexpr int kWrites = 8;  // three steps and a restart, in each region
    for (const bool fromPrimary : {true, false}) {
        for (int refused = 1; refused <= kWrites; ++refused) {
            SCOPED_TRACE(refused);
            begin(refused);
            EXPECT_EQ((fromPrimary ? rotate("east", "west") : rotate("west", "east")).exitCode, 1);
            const auto done = rotate("east", "west");
            ASSERT_EQ(done.exitCode, 0) << done.err;
            EXPECT_THAT(acceptedBy("east"), testing::StartsWith("app_b "));
            EXPECT_EQ(acceptedBy("west"), acceptedBy("east"));
            EXPECT_THAT(done.out + done.err, testing::Not(HasSubstr(valueIn("east", "password"))));
        }
    }
}

TEST_F(RotateInRegions, NoClientSwitchesBeforeTheFollowerHasTheNewLogin) {
    replicates_ = false;
    EXPECT_THAT(rotate("east", "west", 1).err, HasSubstr("west: still waiting for pg-west"));
    EXPECT_EQ(loginIn("east") + ", " + loginIn("west"), "app leaked, app leaked");
}

TEST_F(RotateInRegions, IsRecordedInBothBeforeAPasswordChanges) {
    takesRecords_ = false;
    EXPECT_THAT(rotate("east", "west").err, HasSubstr("cannot record the rotation"));
    EXPECT_EQ(acceptedBy("east"), "app leaked");
    takesRecords_ = true;
    ASSERT_EQ(rotate("east", "west").exitCode, 0);
    EXPECT_EQ(records_["east"], "shop-database-rotated");
    EXPECT_EQ(records_["west"], "shop-database-rotated");
}

TEST_F(RotateInRegions, ARefusalChangesNothing) {
    EXPECT_THAT(rotate("east", "").err, HasSubstr("name it with --peer-context"));
    EXPECT_THAT(rotate("east", "east").err, HasSubstr("both contexts lead to the region east"));
    {
        const std::lock_guard lock(mutex_);
        secrets_["west"]["data"]["password"] = kube::base64Encode("other");
    }
    EXPECT_THAT(rotate("east", "west").err, HasSubstr("different logins in the two regions"));
    inSync_ = false;
    EXPECT_THAT(rotate("east", "west").err, HasSubstr("not in sync"));
    for (const auto& request : server_.requests()) {
        EXPECT_EQ(request.method, "GET") << request.target;
    }
}

}  // namespace
}  // namespace rotate_regions_test
