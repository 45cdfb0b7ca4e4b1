// Where the main thread sleeps: until another thread rings, or a signal asks the process to end.
//
// The constructor blocks SIGTERM and SIGINT for its thread and for all threads that it starts.
// Thread safety: ring from any thread; the rest from the thread that made it.
#pragma once

#include <chrono>
#include <csignal>

namespace runtime {

class Wakeup {
  public:
    Wakeup();
    ~Wakeup();
    Wakeup(const Wakeup&) = delete;
    Wakeup& operator=(const Wakeup&) = delete;

    // Ends the current sleep, or the next one.
    void ring() const;
    // A negative `limit` is none. True: a signal has arrived.
    bool sleep(std::chrono::milliseconds limit) const;

  private:
    sigset_t maskBefore_{};
    int signals_;
    int bell_;
};

}  // namespace runtime
