#include "shop/caching/write_behind.h"

#include <condition_variable>
#include <cstdlib>
#include <mutex>
#include <utility>

namespace shop {

WriteBehind::WriteBehind(Redis* cache, std::string key, std::chrono::milliseconds every,
                         Store store)
    : cache_(cache),
      key_(std::move(key)),
      store_(std::move(store)),
      thread_([this, every](const std::stop_token& stop) {
          std::mutex mutex;
          std::condition_variable_any stopped;
          std::unique_lock lock(mutex);
          do {
              stopped.wait_for(lock, stop, every, [] { return false; });
              flush();
          } while (!stop.stop_requested());
      }) {}

bool WriteBehind::add() {
    if (cache_ == nullptr || !cache_->run({{"INCR", key_}})) {
        return store_(1);
    }
    pending_ = true;
    return true;
}

void WriteBehind::flush() {
    if (!pending_.exchange(false)) {
        return;
    }
    // GETDEL gives the sum to one pod, however many flush at once.
    const auto replies = cache_->run({{"GETDEL", key_}});
    const auto sum = replies ? replies->front().text : std::nullopt;
    if (!replies) {
        pending_ = true;
    } else if (sum && !store_(std::strtoll(sum->c_str(), nullptr, 10))) {
        cache_->run({{"INCRBY", key_, *sum}});
        pending_ = true;
    }
}

}  // namespace shop
