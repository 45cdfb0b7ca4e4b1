#include "reconcile/other_key.h"

#include <algorithm>

namespace reconcile {

bool recordKey(api::AppStatus& status, const std::string& recorded, const std::string& keyId,
               bool generatesSecrets) {
    status.keyId = recorded.empty() || (generatesSecrets && !keyId.empty()) ? keyId : recorded;
    return !keyId.empty() && status.keyId != keyId;
}

bool hasRefusedLogin(const api::AppStatus& status) {
    return std::ranges::contains(status.conditions, kLoginRefused, &api::Condition::reason);
}

Problem blameOtherKey(api::AppStatus& status) {
    Problem out{.reason = kOperatorKeyChanged,
                .message = std::string("the servers refuse this operator, because its Secret `") +
                           kKeySecret +
                           "` is not the one that their passwords were derived from: copy that "
                           "Secret from the earlier installation or a backup and restart the "
                           "operator, or replace the passwords (docs/disaster-recovery.md)"};
    const auto blame = [&](auto& items) {
        for (auto& item : items) {
            if (item.reason == kLoginRefused) {
                item.reason = out.reason;
                item.message = out.message;
            }
        }
    };
    blame(status.conditions);
    blame(status.causes);
    return out;
}

}  // namespace reconcile
