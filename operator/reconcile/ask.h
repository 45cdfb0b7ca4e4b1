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
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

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
};

struct Answer {
    int status = 0;
    std::string body;
    bool tooLong = false;  // the body is cut off at `mostBytes`, or empty where more was announced
};

// In the order of the questions; none where there was no whole answer in time.
std::vector<std::optional<Answer>> askAll(const std::vector<Question>& questions,
                                          const std::stop_token& stop);

}  // namespace reconcile
