#include "shop/echo.h"

#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket/rfc6455.hpp>
#include <boost/beast/websocket/stream.hpp>
#include <memory>

namespace shop {
namespace {

struct Echo {
    explicit Echo(boost::asio::ip::tcp::socket socket) : stream(std::move(socket)) {}

    boost::beast::websocket::stream<boost::asio::ip::tcp::socket, false> stream;
    boost::beast::flat_buffer message;
};

void echoNextMessage(const std::shared_ptr<Echo>& echo);

void sendBack(const std::shared_ptr<Echo>& echo) {
    echo->stream.text(echo->stream.got_text());
    echo->stream.async_write(echo->message.data(),
                             [echo](boost::system::error_code error, std::size_t /*bytes*/) {
                                 if (!error) {
                                     echoNextMessage(echo);
                                 }
                             });
}

void echoNextMessage(const std::shared_ptr<Echo>& echo) {
    echo->message.clear();
    echo->stream.async_read(echo->message,
                            [echo](boost::system::error_code error, std::size_t /*bytes*/) {
                                if (!error) {
                                    sendBack(echo);
                                }
                            });
}

}  // namespace

bool isEchoRequest(const EchoRequest& request) {
    return request.target() == "/echo" && boost::beast::websocket::is_upgrade(request);
}

void startEcho(boost::asio::ip::tcp::socket socket, const EchoRequest& request) {
    constexpr std::size_t kLongestMessage = 64UL * 1024;
    const auto echo = std::make_shared<Echo>(std::move(socket));
    echo->stream.set_option(
        boost::beast::websocket::stream_base::timeout::suggested(boost::beast::role_type::server));
    echo->stream.read_message_max(kLongestMessage);
    echo->stream.async_accept(request, [echo](boost::system::error_code error) {
        if (!error) {
            echoNextMessage(echo);
        }
    });
}

}  // namespace shop
