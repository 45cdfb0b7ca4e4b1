#include "reconcile/ask.h"

#include <algorithm>
#include <utility>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/core/detail/base64.hpp>
#include <boost/beast/http.hpp>
#include <memory>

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

// One question; keeps itself alive through its handlers.
class Exchange : public std::enable_shared_from_this<Exchange> {
  public:
    Exchange(asio::io_context& io, const Question& question) : stream_(io), question_(question) {
        request_.method_string(question.method);
        request_.target(question.path);
        request_.version(11);
        request_.set(http::field::host, question.address);
        request_.set(http::field::connection, "close");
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

    void ask() {
        beast::error_code error;
        auto address = asio::ip::make_address(question_.address, error);
        if (error) {
            return;
        }
        stream_.expires_after(question_.within);
        stream_.async_connect(tcp::endpoint(address, question_.port),
                              [self = shared_from_this()](beast::error_code failed) {
                                  if (!failed) {
                                      self->write();
                                  }
                              });
    }

    const std::optional<Answer>& answer() const { return answer_; }

  private:
    void write() {
        http::async_write(stream_, request_,
                          [self = shared_from_this()](beast::error_code failed, size_t) {
                              if (!failed) {
                                  self->read();
                              }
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

    // Longer than anybody wants to know: an answer all the same.
    void finish(beast::error_code failed) {
        if (!failed || failed == http::error::body_limit) {
            const auto& response = parser_.get();
            answer_ = Answer{.status = static_cast<int>(response.result_int()),
                             .body = response.body(),
                             .tooLong = failed == http::error::body_limit};
        }
    }

    beast::tcp_stream stream_;
    Question question_;
    http::request<http::string_body> request_;
    http::response_parser<http::string_body> parser_;
    beast::flat_buffer buffer_;
    std::optional<Answer> answer_;
};

}  // namespace

std::vector<std::optional<Answer>> askAll(const std::vector<Question>& questions,
                                          const std::stop_token& stop) {
    asio::io_context io;
    const std::stop_callback end(stop, [&io] { io.stop(); });
    std::vector<std::shared_ptr<const std::optional<Answer>>> answers;
    std::chrono::milliseconds longest{};
    for (const auto& question : questions) {
        longest = std::max(longest, question.within);
        if (question.method == kRedisMethod) {
            answers.push_back(askRedis(io, question));
            continue;
        }
        auto exchange = std::make_shared<Exchange>(io, question);
        exchange->ask();
        answers.emplace_back(exchange, &exchange->answer());
    }
    io.run_for(longest);
    std::vector<std::optional<Answer>> out;
    out.reserve(answers.size());
    for (const auto& answer : answers) {
        out.push_back(*answer);
    }
    return out;
}

}  // namespace reconcile
