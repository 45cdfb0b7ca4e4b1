// Rare forms of a kubeconfig that kubectl accepts.
#include <gtest/gtest.h>

#include "kube/config.h"

namespace {

kube::ClusterConfig configOfForm(const std::string& cluster, const std::string& user,
                                 const std::string& anchors = "") {
    auto config = kube::parseKubeconfig(
        anchors + "current-context: x\ncontexts: [{name: x, context: {cluster: c, user: u}}]\n" +
            "clusters: [{name: c, cluster: {" + cluster + "}}]\nusers: [{name: u, user: {" + user +
            "}}]\n",
        "/", "");
    EXPECT_TRUE(config.ok()) << config.error().message;
    return config.value_or({});
}

TEST(KubeconfigForms, ASocksProxy) {
    EXPECT_EQ(configOfForm("server: 'https://x', proxy-url: 'socks5://p:1'", "").proxyUrl,
              "socks5://p:1");
}

TEST(KubeconfigForms, AServerWithoutASchemeGetsNoCredentialInClearText) {
    EXPECT_EQ(configOfForm("server: 'x:8001'", "").server, "http://x:8001");
    EXPECT_EQ(configOfForm("server: 'x:6443', certificate-authority-data: QQ==", "").server,
              "https://x:6443");
    EXPECT_EQ(configOfForm("server: 'x:6443'", "token: t").server, "https://x:6443");
}

TEST(KubeconfigForms, AUserWithAPassword) {
    const auto config = configOfForm("server: 'https://x'", "username: a, password: hush");
    EXPECT_EQ(config.basicAuth, "a:hush");
    EXPECT_EQ(config.str(), "https://x (context x, password)");
}

TEST(KubeconfigForms, TheOidcProviderAndNoProvider) {
    const std::string server = "server: 'https://x'";
    EXPECT_EQ(configOfForm(server, "auth-provider: {name: oidc, config: {id-token: t}}").token.data,
              "t");
    EXPECT_EQ(configOfForm(server, "auth-provider: null, token: t").token.data, "t");
}

TEST(KubeconfigForms, MergeKeys) {
    const auto config = configOfForm(
        "<<: [*a, *b], tls-server-name: own", "exec: {<<: *e, args: [eu]}",
        "a: &a {server: 'https://a', tls-server-name: a}\n"
        "b: &b {server: 'https://b', proxy-url: 'http://p'}\n"
        "e: &e {apiVersion: client.authentication.k8s.io/v1, command: login, args: [us]}\n");
    EXPECT_EQ(config.server, "https://a");
    EXPECT_EQ(config.tlsServerName, "own");
    EXPECT_EQ(config.proxyUrl, "http://p");
    EXPECT_EQ(config.exec.command, "login");
    EXPECT_EQ(config.exec.args, std::vector<std::string>{"eu"});
}

TEST(KubeconfigForms, AnAnchorThatMergesItselfIsRefusedWithItsLine) {
    const auto config = kube::parseKubeconfig("clusters: []\na: &a {<<: [*a, *a]}\n", "/", "");
    ASSERT_FALSE(config);
    EXPECT_EQ(config.error().message,
              "kubeconfig: line 2: the alias stands inside its own anchor: move or remove it");
}

TEST(KubeconfigForms, RepeatedKeysUnknownTagsAndNumbersAreReadAsText) {
    const auto config = configOfForm("server: 'https://a', server: 'https://b'",
                                     "username: 12345, password: !vault hush");
    EXPECT_EQ(config.server, "https://b");
    EXPECT_EQ(config.basicAuth, "12345:hush");
}

TEST(KubeconfigForms, AFileWithoutAnEndIsRefused) {
    const auto config = kube::loadKubeconfigFile("/dev/zero", "");
    ASSERT_FALSE(config);
    EXPECT_TRUE(config.error().message.contains("larger than 4 MiB")) << config.error().message;
}

}  // namespace
