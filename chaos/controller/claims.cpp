#include "chaos/controller/claims.h"

namespace chaos {

std::shared_ptr<void> Claims::take(const std::string& name, std::chrono::seconds longest) {
    uint64_t number = 0;
    {
        const std::lock_guard lock(mutex_);
        auto& held = held_[name];
        if (held.number != 0 && clock_.steady() < held.until) {
            return nullptr;
        }
        number = ++lastNumber_;
        held = {number, clock_.steady() + longest};
    }
    return {this, [name, number](Claims* claims) {
                const std::lock_guard lock(claims->mutex_);
                const auto found = claims->held_.find(name);
                if (found != claims->held_.end() && found->second.number == number) {
                    claims->held_.erase(found);
                }
            }};
}

}  // namespace chaos
