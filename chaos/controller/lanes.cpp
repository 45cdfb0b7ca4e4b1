#include "chaos/controller/lanes.h"

#include <chrono>
#include <exception>
#include <utility>

#include "base/log.h"

namespace chaos {

Lanes::~Lanes() {
    {
        const std::lock_guard lock(mutex_);
        closed_ = true;
    }
    jobs_.clear();  // destroying a std::async future waits for its job
}

void Lanes::start(const std::string& name, std::function<void()> job) {
    const std::lock_guard lock(mutex_);
    if (closed_) {
        return;
    }
    std::erase_if(jobs_, [](const auto& one) {
        return one.second.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    });
    if (jobs_.contains(name)) {
        return;
    }
    jobs_.emplace(
        name, std::async(std::launch::async, [name, work = std::move(job)] {
            try {
                work();
            } catch (const std::exception& error) {
                base::logError("a background job failed", {{"job", name}, {"error", error.what()}});
            }
        }));
}

}  // namespace chaos
