// Empties database 0 of a Redis, for the fault CacheFlush.
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"

namespace chaos::ledger {

// How the last line of the pod's log begins after a success.
inline constexpr const char* kFlushed = "keys deleted: ";

// Returns the number of keys that it had. Fails for an empty one, and for a server that does not
// evict all keys by itself, because such a server holds sessions or jobs.
base::Result<int64_t> flushCache(const std::string& host, const std::string& port,
                                 const std::string& password);

}  // namespace chaos::ledger
