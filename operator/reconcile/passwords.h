// The passwords of applications, derived from one key of the operator: it makes Secrets without the
// right to read any, and logs in to its pods with what it can derive again.
//
//   Passwords passwords(keyInSecret(client, "scalableapp-system"));
//   auto text = passwords.fill("${password:database}", {"shop-ns", "shop"}, stop);
//
// HMAC-SHA256 over namespace, name, purpose and the app's salt (password_salt.h), as 32 letters and
// digits: they stand in URLs, SQL and configuration files without quoting. Without the key nothing
// can be derived; whoever loses it keeps the Secrets that there are. Thread safety: all members from
// any thread. Blocking: password and fill, for the requests that fetch the key and a salt.
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "kube/client.h"
#include "kube/object.h"

namespace reconcile {

inline constexpr const char* kKeySecret = "scalableapp-key";

class Passwords {
  public:
    using LoadKey = std::function<kube::ApiResult<std::string>(const std::stop_token&)>;

    // Empty: the app's passwords have no salt.
    using LoadSalt =
        std::function<kube::ApiResult<std::string>(const kube::ObjectKey&, const std::stop_token&)>;

    // Whether `rotate` has replaced the password of a purpose (password_rotations.h).
    using WasRotated = std::function<kube::ApiResult<bool>(
        const kube::ObjectKey&, const std::string& purpose, const std::stop_token&)>;

    explicit Passwords(LoadKey load, LoadSalt loadSalt = {}, WasRotated wasRotated = {})
        : load_(std::move(load)),
          loadSalt_(std::move(loadSalt)),
          wasRotated_(std::move(wasRotated)) {}

    // Drops the cached salt when the name belongs to another object now. Empty `uid`: to none.
    void track(const kube::ObjectKey& app, const std::string& uid);

    kube::ApiResult<std::string> password(const kube::ObjectKey& app, const std::string& purpose,
                                          const std::stop_token& stop);

    // Tells one key from another, and reveals nothing of it.
    kube::ApiResult<std::string> keyId(const std::stop_token& stop);

    // With every "${password:PURPOSE}" replaced. A purpose that was rotated gets a random password,
    // which is the same only within one call.
    kube::ApiResult<std::string> fill(const std::string& text, const kube::ObjectKey& app,
                                      const std::stop_token& stop);

  private:
    struct Salt {
        std::string uid;
        std::optional<std::string> value;
    };

    kube::ApiResult<std::string> derive(const std::string& about, const std::stop_token& stop);
    kube::ApiResult<std::string> saltOf(const kube::ObjectKey& app, const std::stop_token& stop);
    kube::ApiResult<std::string> passwordToIssue(const kube::ObjectKey& app,
                                                 const std::string& purpose,
                                                 const std::stop_token& stop);

    LoadKey load_;
    LoadSalt loadSalt_;
    WasRotated wasRotated_;
    std::mutex mutex_;
    std::string key_;  // empty: not loaded yet
    std::map<kube::ObjectKey, Salt> salts_;
};

// 32 random letters and digits.
kube::ApiResult<std::string> randomText();

// Reads the key from the Secret kKeySecret in the operator's namespace, and makes one where there
// is none. That Secret is the only one that the operator may read.
Passwords::LoadKey keyInSecret(kube::Client& client, const std::string& namespace_);

}  // namespace reconcile
