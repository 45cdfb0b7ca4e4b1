#include "reconcile/ask.h"

#include <map>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/core/detail/base64.hpp>
#include <boost/beast/http.hpp>
#include <memory>

#include "plan/plan.h"
#include "reconcile/ask_redis.h"

namespace reconcile {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;
using tcp = asio::ip::tcp;

std::string encoded(const std::string& text) {
    std::string out(beast::detail::base64::encoded_size(text.size()), '\0');
    out.resize(beast::detail::base64::encode(out.data(), text.data(), text.size()));
    return out;
}

}  // namespace

class PodClient::Pool {
  public:
    explicit Pool(size_t most) : most_(most) {}

    bool keepsConnections() const { return most_ > 0; }

    std::optional<tcp::socket> take(const tcp::endpoint& server) {
        for (auto* idle : {&recent_, &older_}) {
            if (auto found = idle->find(server); found != idle->end()) {
                return std::move(idle->extract(found).mapped());
            }
        }
        return std::nullopt;
    }

    void put(const tcp::endpoint& server, tcp::socket socket) {
        if (recent_.size() + older_.size() < most_) {
            recent_.emplace(server, std::move(socket));
        }
    }

    void closeUnused() { older_ = std::exchange(recent_, {}); }

  private:
    size_t most_;
    std::multimap<tcp::endpoint, tcp::socket> recent_;
    std::multimap<tcp::endpoint, tcp::socket> older_;
};

namespace {

// One HTTP request. Its handlers keep it alive.
class Exchange : public std::enable_shared_from_this<Exchange> {
  public:
    Exchange(asio::io_context& io, PodClient::Pool& pool, tcp::endpoint server,
             const Question& question, OnReply done)
        : pool_(pool), server_(std::move(server)), stream_(io), done_(std::move(done)) {
        stream_.expires_after(question.within);
        request_.method_string(question.method);
        request_.target(question.path);
        request_.version(11);
        request_.set(http::field::host,
                     server_.address().is_v6() ? "[" + question.address + "]" : question.address);
        // An edge passes it on, and the load balancers then do not take the poll for a visitor.
        request_.set(http::field::user_agent, "scalableapp-probe/operator");
        request_.keep_alive(pool.keepsConnections());
        if (!question.user.empty()) {
            request_.set(http::field::authorization,
                         "Basic " + encoded(question.user + ":" + question.password));
        }
        if (!question.body.empty()) {
            request_.set(http::field::content_type, "application/json");
            request_.body() = question.body;
            request_.prepare_payload();
        }
        parser_.body_limit(question.mostBytes);
    }

    void start() {
        auto idle = pool_.take(server_);
        if (!idle) {
            connect();
            return;
        }
        reused_ = true;
        stream_.socket() = std::move(*idle);
        write();
    }

  private:
    void connect() {
        stream_.async_connect(server_, [self = shared_from_this()](beast::error_code failed) {
            failed ? self->finish(failed) : self->write();
        });
    }

    void write() {
        http::async_write(stream_, request_,
                          [self = shared_from_this()](beast::error_code failed, size_t) {
                              failed ? self->finish(failed) : self->read();
                          });
    }

    // The header by itself: in a read of the whole message, Boost 1.74 drops the error for a
    // Content-Length above the limit when the body arrives with the header.
    void read() {
        http::async_read_header(stream_, buffer_, parser_,
                                [self = shared_from_this()](beast::error_code failed, size_t) {
                                    failed ? self->finish(failed) : self->readBody();
                                });
    }

    void readBody() {
        http::async_read(stream_, buffer_, parser_,
                         [self = shared_from_this()](beast::error_code failed, size_t) {
                             self->finish(failed);
                         });
    }

    void finish(beast::error_code failed) {
        Reply reply{.answer = std::nullopt, .timedOut = failed == beast::error::timeout};
        // The server has closed the connection while it was idle.
        if (failed && !reply.timedOut && !parser_.got_some() && std::exchange(reused_, false)) {
            beast::error_code ignored;
            stream_.socket().close(ignored);
            connect();
            return;
        }
        if (!failed && parser_.keep_alive() && buffer_.size() == 0) {
            pool_.put(server_, stream_.release_socket());
        }
        if (!failed || failed == http::error::body_limit) {
            auto& response = parser_.get();
            reply.answer = Answer{.status = static_cast<int>(response.result_int()),
                                  .body = std::move(response.body()),
                                  .tooLong = failed == http::error::body_limit};
        }
        done_(std::move(reply));
    }

    PodClient::Pool& pool_;
    tcp::endpoint server_;
    beast::tcp_stream stream_;
    OnReply done_;
    bool reused_ = false;
    http::request<http::string_body> request_;
    http::response_parser<http::string_body> parser_;
    beast::flat_buffer buffer_;
};

void connectOnly(asio::io_context& io, const tcp::endpoint& server,
                 std::chrono::milliseconds within, OnReply done) {
    auto stream = std::make_shared<beast::tcp_stream>(io);
    stream->expires_after(within);
    stream->async_connect(server, [stream, done = std::move(done)](beast::error_code failed) {
        done({.answer = failed ? std::nullopt : std::optional(Answer{.status = 200, .body = ""}),
              .timedOut = failed == beast::error::timeout});
    });
}

}  // namespace

PodClient::PodClient(asio::io_context& io, size_t mostIdle)
    : io_(io), pool_(std::make_unique<Pool>(mostIdle)) {}

PodClient::~PodClient() = default;

void PodClient::send(const Question& question, OnReply done) {
    beast::error_code invalid;
    auto address = asio::ip::make_address(question.address, invalid);
    if (invalid) {
        asio::post(io_, [done = std::move(done)] { done({}); });
    } else if (question.method == kRedisMethod) {
        askRedis(io_, question, std::move(done));
    } else if (question.method == plan::kConnectOnly) {
        connectOnly(io_, {address, question.port}, question.within, std::move(done));
    } else {
        std::make_shared<Exchange>(io_, *pool_, tcp::endpoint(address, question.port), question,
                                   std::move(done))
            ->start();
    }
}

void PodClient::closeUnused() {
    pool_->closeUnused();
}

std::vector<std::optional<Answer>> askAll(const std::vector<Question>& questions,
                                          const std::stop_token& stop) {
    std::vector<std::optional<Answer>> out(questions.size());
    asio::io_context io;
    PodClient client(io, 0);
    const std::stop_callback end(stop, [&io] { io.stop(); });
    for (size_t i = 0; i < questions.size(); ++i) {
        client.send(questions[i], [&out, i](Reply reply) { out[i] = std::move(reply.answer); });
    }
    io.run();
    return out;
}

}  // namespace reconcile
