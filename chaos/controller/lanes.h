// Runs jobs on threads of their own, at most one for each name. One that hangs delays no other name.
//
//   lanes.start("shop-ns", [] { ... });   // does nothing while that name's last job goes on
//
// Thread safety: start from any thread, also from a job. The destructor waits for all jobs.
#pragma once

#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>

namespace chaos {

class Lanes {
  public:
    Lanes() = default;
    ~Lanes();
    Lanes(const Lanes&) = delete;
    Lanes& operator=(const Lanes&) = delete;

    void start(const std::string& name, std::function<void()> job);

  private:
    std::mutex mutex_;
    std::map<std::string, std::future<void>> jobs_;
    bool closed_ = false;
};

}  // namespace chaos
