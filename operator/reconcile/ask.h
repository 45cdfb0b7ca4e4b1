// Short questions and orders to pods by HTTP, all at once: what the API server does not know of
// them.
//
//   auto answers = reconcile::askAll(
//       {{.address = "10.1.2.3", .port = 8405, .path = "/epoch", .within = 1s}}, stop);
//   if (answers[0]) { use(answers[0]->status, answers[0]->body); }
//
// Thread safety: from any thread. Blocking: for the longest `within` or until `stop` at most,
// however many questions there are.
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
    std::string address;  // of a pod
    uint16_t port = 0;
    std::string path;
    std::string method = "GET";
    std::string body = {};  // JSON
    std::string user = {};  // empty: without a log-in
    std::string password = {};
    std::chrono::milliseconds within{2000};  // from the connection to the whole answer
    size_t mostBytes = 65536;                // of the answer's body
    bool operator==(const Question&) const = default;
};

struct Answer {
    int status = 0;
    std::string body;
    bool tooLong = false;  // the body is cut off at `mostBytes`, or empty where more was announced
};

struct Reply {
    std::optional<Answer> answer;  // empty: no complete answer
    bool timedOut = false;
};
using OnReply = std::function<void(Reply)>;

// Sends requests on an io_context, and keeps up to `mostIdle` HTTP connections open between them.
// A request that fails on a reused connection is sent again, so commands need `mostIdle` 0.
// Thread safety: only from the io_context's thread, which must not run after the destructor.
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

// In the order of the questions; none where there was no whole answer in time.
std::vector<std::optional<Answer>> askAll(const std::vector<Question>& questions,
                                          const std::stop_token& stop);

}  // namespace reconcile
