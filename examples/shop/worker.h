// Handles orders, or with `thumbnails` pictures, from their queue, one after the other.
//
//   std::stop_source stop;                   // asked to stop by SIGTERM
//   shop::workOff(options, "shop-worker-mailer-x7", stop.get_token());
//
// A message counts as done only once the database has it; one that comes again changes nothing.
// While the database is away the message stays in hand. Blocks until it is asked to stop and the
// message in hand is done.
#pragma once

#include <stop_token>
#include <string>

#include "shop/options.h"

namespace shop {

void workOff(const Options& options, const std::string& hostname, const std::stop_token& stop);

}  // namespace shop
