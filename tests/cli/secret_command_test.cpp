// `secret set` and `secret unset` against the API server in memory.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "apiserver/http_front.h"
#include "cli/common/target.h"
#include "cli/common/yaml.h"
#include "e2e/support/process.h"
#include "kube/encoding.h"
#include "reconcile/resources.h"

namespace secret_command_test {
namespace {

using base::Json;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;
using Values = std::map<std::string, std::string>;

const std::string kAllKeys = "envFrom: [{secretRef: {name: keys}}]";
const std::string kOneKey = "env: [{name: SMTP, valueFrom: {secretKeyRef: {name: keys, key: A}}}]";

class SecretCommand : public testing::Test {
  protected:
    SecretCommand() { std::ofstream(kubeconfig_) << front_.kubeconfig(); }
    ~SecretCommand() override { std::filesystem::remove(kubeconfig_); }

    void put(const kube::ResourceType& type, const std::string& name, const std::string& yaml) {
        auto object = cli::parseYaml(yaml).value().front().value;
        object["metadata"].update({{"name", name}, {"namespace", "default"}});
        server_->put(type, object);
    }

    void putApp(const std::string& fields, const std::string& web = "",
                const std::string& name = "shop") {
        put(reconcile::scalableApps(), name,
            "spec: {web: {image: 'shop:1', " + web + "}, " + fields + "}");
    }

    void putKeys() { put(cli::secretType(), "keys", "data: {A: MQ==, B: Mg==}"); }

    void putWebDeployment() {
        put(deployments(), "shop-web",
            "metadata: {labels: {scalableapp.dev/app: shop, scalableapp.dev/tier: web}}\n"
            "spec: {replicas: 1, template: {spec: {containers: [{name: web, " +
                kAllKeys + "}]}}}");
    }

    static const kube::ResourceType& deployments() {
        return *reconcile::childType("apps/v1", "Deployment");
    }

    e2e::RunResult secret(std::vector<std::string> words, const std::string& input = "") const {
        words.insert(words.begin(), {KUBECTL_SCALABLEAPP, "--kubeconfig", kubeconfig_, "secret"});
        return e2e::run(words, input);
    }

    Values stored(const std::string& name = "keys") const {
        Values out;
        const auto data = server_->find(cli::secretType(), {"default", name}).value().at("data");
        for (const auto& item : data.items()) {
            out[item.key()] = kube::base64Decode(item.value().get<std::string>()).value();
        }
        return out;
    }

    std::shared_ptr<test::ApiServer> server_ = std::make_shared<test::ApiServer>();
    test::HttpFront front_{server_};
    std::string kubeconfig_ = testing::TempDir() + "secret-kubeconfig-" + std::to_string(getpid());
};

TEST_F(SecretCommand, CreatesTheFirstSecretBeforeTheApplication) {
    EXPECT_THAT(secret({"set", "shop"}, "A=1").err, HasSubstr("name the Secret with --secret"));
    EXPECT_EQ(server_->mutations(), 0U);

    const auto result = secret({"set", "shop", "--secret", "keys", "--from-file", "/dev/stdin"},
                               "\xEF\xBB\xBF"
                               "export A=\"hush\"\r\nB=1800  # 30 minutes\r\n");
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_EQ(result.out,
              "Created the Secret keys in namespace default\nSecret keys: A is set\n"
              "Secret keys: B is set, without the comment after its value\n"
              "There is no ScalableApp shop yet, so nothing is restarted.\n");
    EXPECT_EQ(secret({"set", "shop", "C", "--secret", "keys"}, "a#b\n").exitCode, 0);
    EXPECT_EQ(secret({"unset", "shop", "B", "--secret", "keys"}).exitCode, 0);
    EXPECT_EQ(stored(), (Values{{"A", "hush"}, {"C", "a#b"}}));
}

TEST_F(SecretCommand, CreatesASecretThatTheManifestWillName) {
    putApp(kAllKeys);
    EXPECT_THAT(secret({"set", "shop", "--secret", "kyes"}, "A=1").err, HasSubstr("reads: keys"));
    EXPECT_EQ(server_->mutations(), 0U);
    const auto result = secret({"set", "shop", "--secret", "s3-keys"}, "A=1");
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.err, HasSubstr("warning: no process gets these keys until"));
    EXPECT_EQ(stored("s3-keys"), (Values{{"A", "1"}}));

    putApp("database: {backup: {s3: {bucket: b12, secretName: s3-keys}, encryptionSecretName: p}}");
    EXPECT_EQ(secret({"set", "shop", "--secret", "s3-keys"}, "A=2").err,
              "warning: the database reads this Secret, and is not restarted: kubectl scalableapp "
              "restart shop --tier database -n default\n");
}

TEST_F(SecretCommand, AMistypedApplicationChangesNoSecretOfAnother) {
    putApp(kAllKeys + ", database: {backup: {encryptionSecretName: passphrase}}");
    putKeys();
    EXPECT_THAT(secret({"set", "shpo", "--secret", "keys"}, "A=2").err,
                HasSubstr("is used by shop, not by shpo"));
    EXPECT_THAT(secret({"set", "shpo", "--secret", "passphrase"}, "A=2").err,
                HasSubstr("unreadable"));
    server_->onRequest([](const kube::HttpRequest& request) {
        return request.target.substr(0, request.target.find('?')).ends_with("/scalableapps")
                   ? std::optional<kube::ApiResult<kube::HttpResponse>>(
                         kube::HttpResponse{.status = 403})
                   : std::nullopt;
    });
    EXPECT_THAT(secret({"unset", "shpo", "A", "--secret", "keys"}).err, HasSubstr("cannot check"));
    EXPECT_EQ(server_->mutations(), 0U);
}

TEST_F(SecretCommand, WritesNothingOfABadInput) {
    putApp(kAllKeys);
    putKeys();
    for (const auto& [input, why] : std::vector<std::pair<std::string, const char*>>{
             {"A=2\nB=hush#x\n", "line 2"},
             {std::string("\xFF\xFEZ\0=\0", 6), "UTF-16"},
             {"hushAAA=\n", "without a key"},
             {"hushAA==\n", "without a key"}}) {
        const auto result = secret({"set", "shop"}, input);
        EXPECT_EQ(result.exitCode, 2);
        EXPECT_THAT(result.out + result.err, AllOf(HasSubstr(why), Not(HasSubstr("hush"))));
    }
    EXPECT_EQ(server_->mutations(), 0U);
    EXPECT_EQ(secret({"set", "shop"}, "A=").exitCode, 0);
    EXPECT_EQ(secret({"set", "shop"}, "C=\"\"").exitCode, 0);
    EXPECT_EQ(stored(), (Values{{"A", ""}, {"B", "2"}, {"C", ""}}));
}

TEST_F(SecretCommand, WarnsOfAKeyThatAProcessDoesNotGet) {
    put(cli::secretType(), "later", "data: {B: MQ==}");
    struct Case {
        std::string fields;
        std::string web;
        std::string warning;
    };
    const std::string overridden = "B has no effect on web, where another source overrides it: ";
    for (const auto& [fields, web, warning] : std::vector<Case>{
             {kAllKeys, "", ""},
             {"", "volumes: [{name: v, mountPath: /keys, secret: {secretName: keys}}]", ""},
             {kAllKeys + ", env: [{name: B, value: '$(B):x'}]", "", ""},
             {"envFrom: [{prefix: X_, secretRef: {name: keys}}], env: [{name: B, value: b}]", "",
              ""},
             {kAllKeys + ", env: [{name: B, value: b}]", "", overridden + "spec"},
             {kAllKeys + ", workers: [{name: mail}]", "env: [{name: B, value: b}]", overridden},
             {"envFrom: [{secretRef: {name: keys}}, {secretRef: {name: later}}]", "",
              overridden + "Secret later"},
             {kOneKey, "", "no process gets B"},
             {kAllKeys + ", database: {backup: {s3: {bucket: b12, secretName: keys}, "
                         "encryptionSecretName: p}}",
              "", "restart shop --tier database"}}) {
        putApp(fields, web);
        const auto result = secret({"set", "shop", "B", "--secret", "keys"}, "new");
        EXPECT_EQ(result.exitCode, 0) << fields << result.err;
        EXPECT_THAT(result.err, HasSubstr(warning)) << fields;
        EXPECT_EQ(result.err.empty(), warning.empty()) << fields << result.err;
    }
}

TEST_F(SecretCommand, NamesWhatKeepsTheOldValues) {
    putApp(kAllKeys + ", migration: {command: [m]}");
    putApp(kAllKeys, "", "admin");
    const auto result = secret({"set", "shop", "A"}, "new");
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_THAT(result.out, HasSubstr("migration that is running keeps the old values"));
    EXPECT_THAT(result.err, HasSubstr("admin reads this Secret too, and is not restarted"));
}

TEST_F(SecretCommand, FailsUnlessTheNewPodsServe) {
    putApp(kAllKeys);
    putKeys();
    putWebDeployment();
    for (const char* verb : {"set", "unset"}) {
        const auto result = secret({verb, "shop", "A", "--timeout", "1"}, "new");
        EXPECT_EQ(result.exitCode, 1);
        EXPECT_THAT(result.out, HasSubstr("Restarting shop-web"));
        EXPECT_THAT(result.err, HasSubstr("No rollback restores a Secret"));
    }
    EXPECT_EQ(server_->mutations("/deployments/shop-web"), 2U);
}

TEST_F(SecretCommand, UnsetRemovesAllKeysOrNone) {
    putApp(kOneKey);
    putKeys();
    const auto needed = secret({"unset", "shop", "B", "A"});
    EXPECT_EQ(needed.exitCode, 1);
    EXPECT_THAT(needed.err, HasSubstr("without A, no pod of web could start"));
    const auto unknown = secret({"unset", "shop", "B", "hush"});
    EXPECT_EQ(unknown.exitCode, 1);
    EXPECT_THAT(unknown.err,
                AllOf(HasSubstr("key 2"), HasSubstr("has: A B"), Not(HasSubstr("hush"))));
    EXPECT_EQ(server_->mutations(), 0U);

    putApp(kAllKeys + ", env: [{name: B, value: b}]");
    const auto result = secret({"unset", "shop", "B"});
    EXPECT_EQ(result.exitCode, 0) << result.err;
    EXPECT_EQ(result.err, "warning: B is still set for web, by another source: spec\n");
    EXPECT_EQ(stored(), (Values{{"A", "1"}}));
}

}  // namespace
}  // namespace secret_command_test
