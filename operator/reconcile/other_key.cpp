#include "reconcile/other_key.h"

#include <algorithm>

#include "base/json.h"

namespace reconcile {
namespace {

bool isRefusedLogin(const base::Json& item) {
    return base::viewAt(item, "/reason") == kLoginRefused;
}

}  // namespace

bool recordKey(base::Json& status, const base::Json& app, const std::string& keyId,
               bool generatesSecrets) {
    const auto recorded = base::textAt(app, "/status/keyId");
    const auto& kept = recorded.empty() || (generatesSecrets && !keyId.empty()) ? keyId : recorded;
    if (!kept.empty()) {
        status["keyId"] = kept;
    }
    return !keyId.empty() && kept != keyId;
}

bool hasRefusedLogin(const base::Json& status) {
    return std::ranges::any_of(base::arrayAt(status, "/conditions"), isRefusedLogin);
}

Problem blameOtherKey(base::Json& status) {
    Problem out{.reason = kOperatorKeyChanged,
                .message = std::string("the servers refuse this operator, because its Secret `") +
                           kKeySecret +
                           "` is not the one that their passwords were derived from: copy that "
                           "Secret from the earlier installation or a backup and restart the "
                           "operator, or replace the passwords (docs/disaster-recovery.md)"};
    for (const char* list : {"conditions", "causes"}) {
        if (!status.contains(list)) {
            continue;
        }
        for (auto& item : status[list]) {
            if (isRefusedLogin(item)) {
                item["reason"] = out.reason;
                item["message"] = out.message;
            }
        }
    }
    return out;
}

}  // namespace reconcile
