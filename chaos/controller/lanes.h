// Runs named jobs on separate threads, so that a job that hangs delays no job of another name.
// start() does nothing while a job of the same name is still running. Any thread can call start(),
// including a job. The destructor waits for all jobs.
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
