// The part of Applier that creates Secrets.
#include "base/json.h"
#include "base/log.h"
#include "reconcile/apply.h"
#include "reconcile/apply/errors.h"
#include "reconcile/authority.h"
#include "reconcile/resources.h"

namespace reconcile {

// One that is there stays as it is, whoever made it: what it says may be in use.
bool Applier::makeSecret(const kube::Meta& app, const plan::SecretIntent& secret,
                         const runtime::ReconcileContext& context, Applied& applied) const {
    if (passwords_ == nullptr) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    base::Json object = secret.object;
    // In one call, so that `password` and `uri` agree. A password needs no quoting in JSON.
    const auto filled =
        passwords_->fill(base::dumpJson(object["stringData"]), app.key, context.stop);
    if (!filled) {
        return fail("the operator's key", filled.error(), applied);
    }
    object["stringData"] = base::parseJson(*filled).value();
    if (!secret.authority.empty()) {
        auto authority = newAuthority(secret.authority);
        if (!authority) {
            applied.retry = runtime::Outcome::retry(authority.error().message);
            return false;
        }
        object["stringData"]["ca.crt"] = authority->certificate;
        object["stringData"]["ca.key"] = authority->key;
    }
    auto made = client_.create(kSecrets, object, context.stop);
    if (made) {
        base::logInfo("made", {{"kind", "Secret"}, {"object", (*made)->meta().key.str()}});
        return true;
    }
    return made.error().is(kube::ErrorKind::AlreadyExists) ||
           fail(nameOf(secret.object), made.error(), applied);
}

}  // namespace reconcile
