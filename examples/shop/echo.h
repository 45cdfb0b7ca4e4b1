// GET /echo: a WebSocket that sends each message back.
#pragma once

#include <utility>
// Boost 1.74's asio uses std::exchange without including it.
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>

namespace shop {

using EchoRequest = boost::beast::http::request<boost::beast::http::string_body>;

bool isEchoRequest(const EchoRequest& request);

// Starts an echo session and returns immediately. The socket's executor completes the handshake and
// echoes messages until the client disconnects or the executor stops.
void startEcho(boost::asio::ip::tcp::socket socket, const EchoRequest& request);

}  // namespace shop
