// Sends short HTTP requests to pods in parallel, to read state that the API server does not have
// and to issue commands.
//
//   auto answers = reconcile::askAll(
//       {{.address = "10.1.2.3", .port = 8405, .path = "/epoch", .within = 1s}}, stop);
//
// askAll() is thread-safe. It blocks for at most the longest `within`, or until a stop is
// requested.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

namespace boost::asio {
class io_context;
}

namespace reconcile {

struct Question {
    std::string address;
    uint16_t port = 0;
    std::string path;
    std::string method = "GET";
    std::string body = {};  // a JSON body, if any
    std::string user = {};  // empty for no authentication
    std::string password = {};
    std::chrono::milliseconds within{2000};  // the timeout for connecting and the whole response
    size_t mostBytes = 65536;                // the size limit of the response body
    bool operator==(const Question&) const = default;
};

struct Answer {
    int status = 0;
    std::string body;
    bool tooLong = false;  // the body exceeded `mostBytes`, and is truncated or empty
};

struct Reply {
    std::optional<Answer> answer;  // nullopt if no complete response arrived
    bool timedOut = false;
};
using OnReply = std::function<void(Reply)>;

// Sends requests on an io_context, and keeps up to `mostIdle` idle HTTP connections open. A request
// that fails on a reused connection is sent again, so set `mostIdle` to 0 for requests that must
// not repeat. Use the client only on the io_context's thread, and stop that thread before
// destroying the client.
class PodClient {
  public:
    PodClient(boost::asio::io_context& io, size_t mostIdle);
    ~PodClient();
    PodClient(const PodClient&) = delete;
    PodClient& operator=(const PodClient&) = delete;

    // Calls `done` exactly once, and never from within this call.
    void send(const Question& question, OnReply done);
    // Closes the connections that were not used since the previous call.
    void closeUnused();

    class Pool;

  private:
    boost::asio::io_context& io_;
    std::unique_ptr<Pool> pool_;
};

// Returns the answers in the order of the questions, with nullopt for each that failed or timed
// out.
std::vector<std::optional<Answer>> askAll(const std::vector<Question>& questions,
                                          const std::stop_token& stop);

}  // namespace reconcile
