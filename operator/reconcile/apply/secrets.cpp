// The part of Applier that creates Secrets.
#include "base/json.h"
#include "base/log.h"
#include "reconcile/apply.h"
#include "reconcile/apply/errors.h"
#include "reconcile/authority.h"
#include "reconcile/resources.h"

namespace reconcile {

// Creates the Secret. An existing Secret is never changed, because its values may be in use.
bool Applier::makeSecret(const kube::Meta& app, const plan::SecretIntent& secret,
                         const runtime::ReconcileContext& context, Applied& applied) const {
    if (passwords_ == nullptr) {
        return true;
    }
    if (!confirm(app, context, applied)) {
        return false;
    }
    base::Json object = secret.object;
    // Replace the password placeholders of all fields in one call, so that `password` and `uri` get
    // the same password. Passwords need no JSON escaping.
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
