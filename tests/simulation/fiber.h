// A cooperative thread: it runs from a call of resume() until its body calls pause() or returns.
//
// A fiber must end before its object is destroyed, because only its own code releases what it
// holds. All fibers of a program share one thread.
#pragma once

#include <ucontext.h>

#include <cstddef>
#include <functional>

namespace simulation {

class Fiber {
  public:
    explicit Fiber(std::function<void()> body);
    ~Fiber();
    Fiber(const Fiber&) = delete;
    Fiber& operator=(const Fiber&) = delete;

    void resume();
    bool ended() const { return ended_; }
    // Suspends the running fiber and returns control to the caller of resume().
    static void pause();

  private:
    static void enter();
    void switchIn();
    void switchOut(bool last);

    std::function<void()> body_;
    char* stack_;
    ucontext_t own_{};
    ucontext_t resumer_{};
    bool ended_ = false;
    // The state that sanitizers need to follow stack switches.
    void* ownFake_ = nullptr;
    void* resumerFake_ = nullptr;
    const void* resumerStack_ = nullptr;
    size_t resumerSize_ = 0;
    void* ownThread_ = nullptr;
    void* resumerThread_ = nullptr;
};

}  // namespace simulation
