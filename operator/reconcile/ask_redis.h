// The Redis protocol for askAll(). A question with the method "REDIS" has inline commands as its
// body, each ending in CRLF, and logs in as the default user with its password.
//
//   auto answers = reconcile::askAll({{.address = "10.1.2.3", .port = 6379, .method = "REDIS",
//                                      .body = "CONFIG GET maxmemory\r\n", .password = password}}, stop);
//
// The answer has status 200 and the raw replies, or status 401 if the login was refused.
// It has status 503 if Redis has reached `maxclients`.
// Thread safety: as for the io_context.
#pragma once

#include "reconcile/ask.h"

namespace reconcile {

inline constexpr const char* kRedisMethod = "REDIS";

// `question.address` must be an IP address.
void askRedis(boost::asio::io_context& io, const Question& question, OnReply done);

}  // namespace reconcile
