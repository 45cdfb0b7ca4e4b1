// Lets askAll() send requests (Questions) to Redis. Such a Question has the method "REDIS", and its
// body holds inline commands, each ending in CRLF. Its password logs in Redis's default user.
//
// The answer has status 200 and the raw replies, status 401 if the login was refused, or status 503
// if Redis has reached `maxclients`.
#pragma once

#include "reconcile/ask.h"

namespace reconcile {

inline constexpr const char* kRedisMethod = "REDIS";

// Sends the question and calls `done` on the thread of `io`. `question.address` must be an IP
// address.
void askRedis(boost::asio::io_context& io, const Question& question, OnReply done);

}  // namespace reconcile
