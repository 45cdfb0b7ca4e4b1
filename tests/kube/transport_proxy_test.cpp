// The proxies that kubectl takes besides http://: socks5:// and https://.
#include <gmock/gmock.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <functional>
#include <mutex>

#include "transport_fixture.h"

namespace kube_test {
namespace {

sockaddr_in loopbackAt(int port) {
    sockaddr_in out{};
    out.sin_family = AF_INET;
    out.sin_port = htons(static_cast<uint16_t>(port));
    out.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return out;
}

// Accepts connections on loopback, one at a time.
class Listener {
  public:
    explicit Listener(const std::function<void(int)>& serve)
        : fd_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        auto address = loopbackAt(0);
        socklen_t size = sizeof address;
        EXPECT_EQ(bind(fd_, reinterpret_cast<sockaddr*>(&address), size), 0);
        listen(fd_, 8);
        getsockname(fd_, reinterpret_cast<sockaddr*>(&address), &size);
        port_ = ntohs(address.sin_port);
        thread_ = std::thread([this, serve] {
            for (int client = 0; (client = accept(fd_, nullptr, nullptr)) >= 0; close(client)) {
                serve(client);
            }
        });
    }
    ~Listener() {
        shutdown(fd_, SHUT_RDWR);
        thread_.join();
        close(fd_);
    }
    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;

    std::string address() const { return "127.0.0.1:" + std::to_string(port_); }

  private:
    int fd_;
    int port_ = 0;
    std::thread thread_;
};

// Passes bytes between a client, which speaks TLS if `tls` is given, and a port on loopback.
void relay(int client, SSL* tls, int port) {
    const int server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    auto address = loopbackAt(port);
    bool open = connect(server, reinterpret_cast<sockaddr*>(&address), sizeof address) == 0;
    std::array<pollfd, 2> ends{{{client, POLLIN, 0}, {server, POLLIN, 0}}};
    constexpr int kRecord = 16384;
    std::array<char, kRecord> block{};
    while (open && poll(ends.data(), ends.size(), -1) > 0) {
        const bool up = ends[0].revents != 0;
        const ssize_t size = up && tls != nullptr
                                 ? SSL_read(tls, block.data(), kRecord)
                                 : read(up ? client : server, block.data(), kRecord);
        open = size > 0 &&
               (!up && tls != nullptr ? SSL_write(tls, block.data(), static_cast<int>(size))
                                      : send(up ? server : client, block.data(),
                                             static_cast<size_t>(size), MSG_NOSIGNAL)) == size;
    }
    close(server);
}

// Leads to `port` on loopback, whatever host is asked for.
class SocksStub {
  public:
    SocksStub(int port, std::string login, char reply = 0)
        : port_(port), login_(std::move(login)), reply_(reply) {}

    std::string address() const { return listener_.address(); }
    std::string asked() const {
        const std::lock_guard lock(mutex_);
        return asked_;
    }

  private:
    static std::string take(int fd, size_t size) {
        std::string out(size, '\0');
        recv(fd, out.data(), size, MSG_WAITALL);
        return out;
    }
    static std::string counted(int fd) { return take(fd, static_cast<uint8_t>(take(fd, 1)[0])); }
    static void give(int fd, const std::string& bytes) {
        send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    }

    bool admits(int fd) const {
        take(fd, 1);
        const char method = login_.empty() ? 0 : 2;
        const bool offered = counted(fd).find(method) != std::string::npos;
        give(fd, {5, offered ? method : '\xff'});
        if (!offered || login_.empty()) {
            return offered;
        }
        take(fd, 1);
        const auto user = counted(fd);
        const bool right = user + ":" + counted(fd) == login_;
        give(fd, {1, right ? '\0' : '\1'});
        return right;
    }

    void serve(int fd) {
        if (!admits(fd)) {
            return;
        }
        const auto host = take(fd, 4)[3] == 3 ? counted(fd) : take(fd, 4);
        const auto port = take(fd, 2);
        {
            const std::lock_guard lock(mutex_);
            asked_ =
                host + ":" +
                std::to_string(static_cast<uint8_t>(port[0]) * 256 + static_cast<uint8_t>(port[1]));
        }
        give(fd, {5, reply_, 0, 1, 0, 0, 0, 0, 0, 0});
        if (reply_ == 0) {
            relay(fd, nullptr, port_);
        }
    }

    int port_;
    std::string login_;
    char reply_;
    mutable std::mutex mutex_;
    std::string asked_;
    Listener listener_{[this](int fd) { serve(fd); }};
};

void terminateTls(int client, const support::Identity& identity, int port) {
    std::signal(SIGPIPE, SIG_IGN);
    const std::string pem = identity.certificate + identity.key;
    BIO* text = BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size()));
    X509* certificate = PEM_read_bio_X509(text, nullptr, nullptr, nullptr);
    EVP_PKEY* key = PEM_read_bio_PrivateKey(text, nullptr, nullptr, nullptr);
    SSL_CTX* context = SSL_CTX_new(TLS_server_method());
    SSL_CTX_use_cert_and_key(context, certificate, key, nullptr, 1);
    SSL* tls = SSL_new(context);
    SSL_set_fd(tls, client);
    if (SSL_accept(tls) == 1) {
        relay(client, tls, port);
    }
    SSL_free(tls);
    SSL_CTX_free(context);
    EVP_PKEY_free(key);
    X509_free(certificate);
    BIO_free(text);
}

class TransportProxy : public TransportTest {
  protected:
    static void echo(const StubRequest& request, StubReply& reply) {
        reply.send(200, request.target + request.body);
    }
    // Only the proxy knows this name.
    kube::ClusterConfig through(const std::string& proxy, const char* scheme = "https") const {
        kube::ClusterConfig config;
        config.server = std::string(scheme) + "://api.internal:6443";
        config.certificateAuthority.data = authority_.pem();
        config.proxyUrl = proxy;
        return config;
    }
    static std::string outcome(const kube::ClusterConfig& config) {
        auto got = make(config)->send(get("/version"), {});
        return got ? got->body : got.error().message;
    }

    support::Authority authority_{"cluster-ca"};
    HttpStub server_{
        echo,
        support::StubTls{authority_.issue({.commonName = "api", .names = {"api.internal"}}), ""}};
};
EVERY_TRANSPORT(TransportProxy);

TEST_P(TransportProxy, SocksResolvesTheNameAndCarriesTls) {
    const SocksStub proxy(server_.port(), "");
    EXPECT_EQ(outcome(through("socks5://" + proxy.address())), "/version");
    EXPECT_EQ(proxy.asked(), "api.internal:6443");
}

TEST_P(TransportProxy, SocksCarriesPlainHttpWithoutTheProxysPassword) {
    const HttpStub plain(echo);
    const SocksStub proxy(plain.port(), "me:p@ss");
    EXPECT_EQ(outcome(through("socks5://me:p%40ss@" + proxy.address(), "http")), "/version");
    EXPECT_EQ(plain.requests().at(0).header("proxy-authorization"), "");
}

TEST_P(TransportProxy, SocksRefusalsAreNamedWithoutThePassword) {
    using testing::HasSubstr;
    const SocksStub locked(server_.port(), "me:right");
    EXPECT_THAT(outcome(through("socks5://" + locked.address())),
                HasSubstr("requires authentication"));
    EXPECT_THAT(
        outcome(through("socks5://me:hush@" + locked.address())),
        testing::AllOf(HasSubstr("wrong user or password"), testing::Not(HasSubstr("hush"))));
    const SocksStub refusing(server_.port(), "", 5);
    EXPECT_THAT(outcome(through("socks5://" + refusing.address())),
                HasSubstr("no tunnel to api.internal:6443: connection refused"));
}

TEST_P(TransportProxy, AnHttpsProxyCarriesTheServersTlsInsideItsOwn) {
    const HttpStub proxy(
        [&](const StubRequest&, StubReply& reply) { reply.tunnelTo(server_.port()); });
    const auto identity = authority_.issue({.commonName = "proxy", .addresses = {"127.0.0.1"}});
    const Listener front([&](int fd) { terminateTls(fd, identity, proxy.port()); });
    const auto transport = make(through("https://" + front.address()));
    const std::string large(1U << 20U, 'x');
    for (int i = 0; i < 2; ++i) {
        auto got = transport->send(write("POST", "/x", large), {});
        ASSERT_TRUE(got.ok()) << got.error().str();
        EXPECT_TRUE(got->body == "/x" + large);
    }
    ASSERT_EQ(proxy.requests().size(), 1U) << "the tunnel is reused";
    EXPECT_EQ(proxy.requests()[0].target, "api.internal:6443");
}

TEST_P(TransportProxy, AnUntrustedHttpsProxyGetsNothing) {
    const HttpStub proxy(echo);
    const auto identity =
        support::Authority("other").issue({.commonName = "proxy", .addresses = {"127.0.0.1"}});
    const Listener front([&](int fd) { terminateTls(fd, identity, proxy.port()); });
    EXPECT_THAT(outcome(through("https://me:hush@" + front.address())),
                testing::HasSubstr("certificate of 127.0.0.1 is not trusted"));
    EXPECT_TRUE(proxy.requests().empty());
}

TEST_P(TransportProxy, APasswordOfTheKubeconfigIsSentForAnAuthenticatingProxy) {
    const HttpStub plain(echo);
    auto config = configFor(plain);
    config.basicAuth = "a:b";
    EXPECT_EQ(outcome(config), "/version");
    EXPECT_EQ(plain.requests().at(0).header("authorization"), "Basic YTpi");
}

}  // namespace
}  // namespace kube_test
