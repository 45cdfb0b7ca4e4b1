// The worker, which processes queued orders (or pictures, with `thumbnails`) one at a time.
//
// A message is acknowledged only after the database has recorded the result, and a redelivery
// changes nothing. While the database is down, the worker holds the current message. runQueueWorker()
// blocks until a stop is requested and the current message is finished.
#pragma once

#include <stop_token>
#include <string>

#include "shop/options.h"

namespace shop {

void runQueueWorker(const Options& options, const std::string& hostname,
                    const std::stop_token& stop);

}  // namespace shop
